package dev.siaga.cli;

import dev.siaga.adapter.wire.WrittenYaml;
import dev.siaga.cli.imports.ImportedLevels;
import dev.siaga.cli.imports.ManifestYaml;
import dev.siaga.cli.imports.YamlDocuments;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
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
        imported.manifests().forEach(manifest -> out.print(ManifestYaml.of(manifest)));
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
        try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
            return ImportedLevels.of(YamlDocuments.text(in), prometheus);
        } catch (CharacterCodingException _) {
            throw new Problem(file + " is binary, or in another encoding: save the file as UTF-8");
        } catch (NoSuchFileException _) {
            throw new Problem(file + " can't be read: there is no such file");
        } catch (IOException e) {
            throw new Problem("%s can't be read: %s".formatted(file, e.getMessage()));
        } catch (MarkedYamlEngineException e) {
            throw new Problem(Words.printable(WrittenYaml.trouble(file.toString(), e)));
        } catch (ReaderException e) {
            throw new Problem(
                    "%s has the character U+%04X, which YAML doesn't allow: remove it, or save the file as UTF-8"
                            .formatted(file, e.getCodePoint()));
        } catch (YamlEngineException e) {
            throw new Problem("%s is no YAML: %s".formatted(file, e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw new Problem(Words.printable("%s: %s".formatted(file, e.getMessage())));
        }
    }
}
