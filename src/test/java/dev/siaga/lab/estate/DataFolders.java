package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** When each member's data folder was made: a clone makes a new one, a rewind doesn't. */
record DataFolders(RunningEstate running, Map<String, FileTime> made) {
    static DataFolders of(RunningEstate running) {
        return new DataFolders(
                running,
                City.ALL.stream()
                        .map(running.estate()::members)
                        .flatMap(List::stream)
                        .collect(Collectors.toMap(
                                DatabaseMember::pod, member -> made(Divergence.dataFolder(running, member)))));
    }

    /** The Pods whose folder is another one by now, and those that have come or gone. */
    Set<String> clonedSince() {
        Map<String, FileTime> now = of(running).made();
        return Stream.concat(made.keySet().stream(), now.keySet().stream())
                .filter(pod -> !Objects.equals(made.get(pod), now.get(pod)))
                .collect(Collectors.toSet());
    }

    Set<String> podsOf(List<City> cities) {
        return cities.stream()
                .flatMap(city -> running.estate().members(city).stream())
                .map(DatabaseMember::pod)
                .collect(Collectors.toSet());
    }

    private static FileTime made(Path folder) {
        try {
            return Files.readAttributes(folder, BasicFileAttributes.class).creationTime();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
