package dev.siaga.patroni;

import dev.siaga.patroni.MemberPoller.Result;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a city's members say together of their clocks, and of which Patroni they run. */
final class MemberSummary {
    private MemberSummary() {}

    static Duration skew(List<Result> looks) {
        Duration most = Duration.ZERO;
        for (Result look : looks) {
            most = Longer.of(most, look.skew());
        }
        return most;
    }

    static Optional<String> oldestVersion(List<Result> looks) {
        Optional<String> oldest = Optional.empty();
        for (Result look : looks) {
            if (look.version().isPresent() && !look.version().equals(oldest)) {
                oldest = oldest.filter(known -> comparable(known)
                                        .compareTo(comparable(look.version().get()))
                                < 0)
                        .or(look::version);
            }
        }
        return oldest;
    }

    /** Version 4.10 comes after 4.9: numbers are padded before they are compared as text. */
    private static String comparable(String version) {
        return Arrays.stream(version.split("\\."))
                .map(part -> "%6s".formatted(part))
                .collect(Collectors.joining("."));
    }
}
