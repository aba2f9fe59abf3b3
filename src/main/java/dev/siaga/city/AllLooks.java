package dev.siaga.city;

import dev.siaga.city.MemberQuestion.Look;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a city's members say together of their clocks, and of which Patroni they run. */
final class AllLooks {
    private AllLooks() {}

    static Duration skew(List<Look> looks) {
        Duration most = Duration.ZERO;
        for (Look look : looks) {
            most = Longer.of(most, look.skew());
        }
        return most;
    }

    static Optional<String> oldestVersion(List<Look> looks) {
        Optional<String> oldest = Optional.empty();
        for (Look look : looks) {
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
