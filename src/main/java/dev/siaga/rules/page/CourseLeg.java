package dev.siaga.rules.page;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One stage of a change of the primary city, as a part of the whole.
 *
 * @param from where it begins, in percent of the whole
 * @param width how much of the whole it is, in percent
 */
public record CourseLeg(Stage stage, double seconds, double from, double width) {
    private static final double THINNEST = 0.5;

    /** Who holds primacy meanwhile. */
    public enum Stage {
        /** From the old primary's last sign of life until its primacy ended. */
        HELD,
        /** Until the old city had certainly stopped and another was chosen. */
        VACANT,
        /** Until the new primary accepted writes. */
        STARTING,
        /** One or two of the others: this operator didn't see when they changed. */
        UNSEEN
    }

    /**
     * When the stages changed, as far as somebody saw it.
     *
     * @param vacantAt from when on no city held primacy
     * @param wonAt when the new city won it
     */
    public record Marks(Optional<Instant> vacantAt, Optional<Instant> wonAt) {
        public static final Marks NONE = new Marks(Optional.empty(), Optional.empty());
    }

    /** The stages of which both ends are known, and the rest as one, so that they add up to the whole. Cities have clocks of their own: what lies outside the whole is as unknown. */
    static List<CourseLeg> of(Instant begun, Marks marks, Instant ended) {
        Optional<Instant> won = marks.wonAt().filter(at -> within(begun, at, ended));
        Optional<Instant> vacant = marks.vacantAt().filter(at -> within(begun, at, won.orElse(ended)));
        List<CourseLeg> known = new ArrayList<>();
        vacant.ifPresent(at -> known.add(leg(Stage.HELD, begun, at, begun, ended)));
        if (vacant.isPresent() || won.isPresent()) {
            Stage between = vacant.isPresent() && won.isPresent() ? Stage.VACANT : Stage.UNSEEN;
            known.add(leg(between, vacant.orElse(begun), won.orElse(ended), begun, ended));
        }
        won.ifPresent(at -> known.add(leg(Stage.STARTING, at, ended, begun, ended)));
        return List.copyOf(known);
    }

    private static boolean within(Instant begun, Instant at, Instant ended) {
        return begun.isBefore(ended) && !at.isBefore(begun) && !at.isAfter(ended);
    }

    private static CourseLeg leg(Stage stage, Instant from, Instant to, Instant begun, Instant ended) {
        double whole = seconds(begun, ended);
        double width = Math.max(THINNEST, percent(seconds(from, to), whole));
        double start = Math.min(100 - width, percent(seconds(begun, from), whole));
        return new CourseLeg(stage, seconds(from, to), start, width);
    }

    private static double seconds(Instant from, Instant to) {
        return Duration.between(from, to).toMillis() / 1000.0;
    }

    /** To a tenth. */
    private static double percent(double part, double whole) {
        return Math.round(1000 * part / whole) / 10.0;
    }
}
