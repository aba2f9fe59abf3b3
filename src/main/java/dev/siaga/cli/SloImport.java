package dev.siaga.cli;

import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.adapter.wire.WrittenText;
import dev.siaga.cli.imports.ImportedLevels;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "import",
        description = {
            "Write ServiceSLOs for the service levels that a file of OpenSLO, Sloth or Pyrra defines, to standard output.",
            "What can't be converted is reported on standard error. It contacts no cluster: read what it wrote, then apply it."
        })
final class SloImport implements Callable<Integer> {
    private static final int LONGEST_LINE = 2048;
    private static final String UNKNOWN = "http://CHANGE-ME:9090";

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The definitions, as YAML; - reads standard input.")
    private Path file;

    @Option(
            names = "--prometheus",
            paramLabel = "URL",
            description = "Where the city's Prometheus answers; left out, the manifests say CHANGE-ME.")
    private String prometheus = UNKNOWN;

    @Override
    public Integer call() {
        ImportedLevels imported = read();
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        // As people write manifests: quotes only where they are needed.
        var yaml = new Dump(DumpSettings.builder()
                .setExplicitStart(true)
                .setDefaultFlowStyle(FlowStyle.BLOCK)
                .setWidth(LONGEST_LINE)
                .build());
        imported.manifests().forEach(manifest -> out.print(yaml.dumpToString(manifest)));
        out.flush();
        imported.lost().forEach(line -> err.println(Words.printable(line)));
        if (prometheus.equals(UNKNOWN) && !imported.manifests().isEmpty()) {
            err.println(
                    "prometheus.urls: nothing says where Prometheus is: write it for CHANGE-ME, or give --prometheus");
        }
        err.flush();
        return imported.complete() ? 0 : 1;
    }

    private ImportedLevels read() {
        try {
            byte[] text = file.toString().equals("-") ? System.in.readAllBytes() : Files.readAllBytes(file);
            String name = file.toString();
            return ImportedLevels.of(WrittenText.normalized(name, WrittenText.decoded(name, text)), prometheus);
        } catch (NoSuchFileException _) {
            throw new Problem(file + " can't be read: there is no such file");
        } catch (IOException e) {
            throw new Problem("%s can't be read: %s".formatted(file, e.getMessage()));
        } catch (MalformedAnswer e) {
            throw new Problem(e.getMessage());
        } catch (YamlEngineException e) {
            throw new Problem("%s is no YAML: %s".formatted(file, e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw new Problem("%s: %s".formatted(file, e.getMessage()));
        }
    }
}
