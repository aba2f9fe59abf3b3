package dev.siaga.lab.estate;

import dev.siaga.image.ImageMain;
import dev.siaga.lab.Command;
import dev.siaga.lab.JavaProgram;
import dev.siaga.lab.Release;
import dev.siaga.lab.Tools;
import dev.siaga.lab.maker.Maker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The images that a lab's Nodes have: those of tools/nodes/catalog.py, and Siaga's own. */
public final class LabImages {

    private LabImages() {}

    /** Answers their store. */
    public static Path withSiaga(Maker maker) {
        return withSiaga(maker, Release.THIS);
    }

    /** The same with an earlier release beside this build. */
    static Path withSiaga(Maker maker, Release release) {
        var archives = new TreeMap<>(Map.of(Release.THIS.image(), ImageMain.ofThisBuild()));
        archives.computeIfAbsent(
                release.image(),
                _ -> ImageMain.of(
                        release.root().resolve("target/quarkus-app"),
                        Tools.repository().resolve("target/image/" + release.tag() + ".tar")));
        return store(maker, archives);
    }

    /** For a lab that runs no operator, or brings its own. */
    public static Path withoutSiaga(Maker maker) {
        return store(maker, Map.of());
    }

    /** The same for a set of tools/nodes/catalog.py that has the name of its argument of tools/install. */
    public static Path withoutSiaga(String tool) {
        return store(List.of(tool), tool, Map.of());
    }

    private static Path store(Maker maker, Map<String, Path> archives) {
        return store(maker.tools(), maker.images(), archives);
    }

    private static Path store(List<String> tools, String images, Map<String, Path> archives) {
        var command = new ArrayList<>(List.of(
                "env", "LAB_JDK=" + System.getProperty("java.home"), "LAB_CLASSPATH=" + JavaProgram.classPath()));
        Tools.variables(tools).forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(
                List.of(Tools.repository().resolve("tools/nodes/images").toString(), "build", "--with=" + images));
        archives.forEach((name, file) -> command.addAll(List.of("--archive", name, file.toString())));
        return Path.of(Command.run(command).lines().toList().getLast());
    }
}
