package dev.siaga.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the lab starts as the operator: the packaged jar, or the native executable that {@code SIAGA_NATIVE} names (docs/testing.md). */
public record OperatorProgram(Optional<Path> executable) {
    /** The one that whoever started this JVM has chosen. */
    public static OperatorProgram chosen() {
        return new OperatorProgram(Optional.ofNullable(System.getenv("SIAGA_NATIVE"))
                .filter(file -> !file.isEmpty())
                .map(Tools.repository()::resolve));
    }

    /** The words that start it. Of the options of a JVM, a native executable gets only the size of the heap. */
    public List<String> command(List<String> ofJvm, List<String> ofBoth) {
        List<String> heap =
                ofJvm.stream().filter(option -> option.startsWith("-Xm")).toList();
        return executable
                .map(file -> Stream.of(List.of(file.toString()), heap, ofBoth).flatMap(List::stream))
                .orElseGet(() -> Stream.of(
                                List.of(JavaProgram.java()),
                                OperatorJar.cached(),
                                ofJvm,
                                ofBoth,
                                List.of("-jar", OperatorJar.FILE.toString()))
                        .flatMap(List::stream))
                .toList();
    }
}
