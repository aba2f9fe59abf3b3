package dev.siaga.together;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** kubectl siaga against real API servers, in one JVM. Each class has a server of its own. */
@Suite(failIfNoTests = false)
@SelectClasses(
        names = {
            "dev.siaga.cli.DoctorIT",
            "dev.siaga.cli.ClocksIT",
            "dev.siaga.cli.CliIT",
            "dev.siaga.cli.WrittenManifestsIT",
            "dev.siaga.cli.AdoptAndUninstallIT",
            "dev.siaga.cli.AdoptMakersIT",
            "dev.siaga.cli.ClusterChecksIT",
            "dev.siaga.cli.KubeconfigIT",
            "dev.siaga.cli.FenceIT",
            "dev.siaga.cli.SwitchoverCommandIT",
            "dev.siaga.cli.RestartCommandIT",
            "dev.siaga.cli.LauncherIT",
            "dev.siaga.install.PluginIT"
        })
class CommandsIT {}
