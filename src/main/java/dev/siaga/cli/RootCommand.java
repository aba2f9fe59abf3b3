package dev.siaga.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** The plugin without its commands, which {@link KubectlSiaga} lists. */
@Command(
        name = "kubectl siaga",
        description = "Inspect and control PostgreSQL failover between Kubernetes clusters.",
        mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "COMMAND")
sealed class RootCommand permits KubectlSiaga {}
