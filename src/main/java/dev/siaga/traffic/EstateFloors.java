package dev.siaga.traffic;

import dev.siaga.estate.TrafficPlan.Scale;
import dev.siaga.rules.traffic.Floor;
import dev.siaga.rules.traffic.FloorNote;
import dev.siaga.traffic.FloorNotes.Book;
import dev.siaga.traffic.ScaledObjects.Seen;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The floors that one estate needs in this city. Each is noted before it is written. Siaga fights nobody: what somebody else sets is what it goes back to, and
 * whoever resets a raised floor again and again is left to it. One thread holds them.
 */
final class EstateFloors {
    private static final Duration AFTER_A_RESET = Duration.ofMinutes(1);
    private static final int RESETS = 3;

    /** How often somebody has set a raised floor back, and when last. */
    private record Reset(int times, Instant at) {}

    /** One who needs room, and what makes it. */
    private record Claim(Scale scale, String who) {}

    /** What was changed: the floor before and now. */
    record Change(Seen seen, int from, int to) {}

    private final ScaledObjects objects;
    private final FloorNotes notes;
    private final String namespace;
    private final String owner;
    private final Duration step;
    private final Map<Claim, Floor> floors = new HashMap<>();
    private final Map<Scale, Reset> resets = new HashMap<>();
    private Optional<Book> book = Optional.empty();

    /** @param owner with which the names of those who need room begin, so that another operator's stay as they are */
    EstateFloors(ScaledObjects objects, FloorNotes notes, String namespace, String owner, Duration step) {
        this.objects = objects;
        this.notes = notes;
        this.namespace = namespace;
        this.owner = owner;
        this.step = step;
    }

    /** What is noted of this estate's floors, though no manifest may name it any more. */
    Set<Scale> noted() {
        if (book.isEmpty()) {
            book = Optional.of(notes.read(namespace));
        }
        return book.get().notes().keySet();
    }

    /** Another replica may have written since. */
    void lookAgain() {
        book = Optional.empty();
    }

    /** How many replicas are asked for on behalf of one who needs room; zero while that is no more than was found. */
    int held(String who) {
        return noted().stream()
                .map(scale -> book.orElseThrow().notes().get(scale).claims().getOrDefault(who, 0))
                .reduce(0, Math::max);
    }

    /** Whether somebody keeps setting the floor back. */
    boolean reset(Scale scale) {
        return resets.containsKey(FloorNotes.bare(scale));
    }

    /**
     * Brings one floor a step nearer to what is needed.
     *
     * @param wanted how many replicas each who needs room needs
     */
    Optional<Change> hold(Scale scale, Map<String, Integer> wanted, Instant now) {
        Scale bare = FloorNotes.bare(scale);
        boolean noted = noted().contains(bare);
        if (!noted && wanted.values().stream().allMatch(need -> need == 0)) {
            resets.remove(bare);
            return Optional.empty();
        }
        Optional<Seen> seen = objects.read(namespace, scale);
        Optional<FloorNote> stored =
                Optional.ofNullable(book.orElseThrow().notes().get(bare));
        if (seen.isEmpty() || seen.get().off()) {
            floors.keySet().removeIf(claim -> claim.scale().equals(bare));
            stored.ifPresent(_ -> write(bare, FloorNote.begun(0)));
            return Optional.empty();
        }
        int actual = seen.get().floor();
        FloorNote before = stored.map(note -> note.seen(actual)).orElseGet(() -> FloorNote.begun(actual));
        stored.filter(note -> actual < note.set() && !note.equals(before))
                .ifPresent(_ -> resets.merge(bare, new Reset(1, now), (last, _) -> new Reset(last.times() + 1, now)));
        FloorNote next = claimed(bare, before, wanted, now);
        boolean needed = wanted.values().stream().anyMatch(need -> need > actual);
        if (next.floor() > actual && (!needed || waits(bare, now))) {
            if (!Optional.of(next).equals(stored)) {
                write(bare, next);
            }
            return Optional.empty();
        }
        if (next.floor() == actual) {
            FloorNote settled = next.intended(actual).done();
            if (!Optional.of(settled).equals(stored) && !(stored.isEmpty() && settled.over())) {
                write(bare, settled);
            }
            return Optional.empty();
        }
        write(bare, next.intended(actual));
        objects.write(namespace, scale, seen.get(), next.floor());
        write(bare, next.intended(actual).done());
        return Optional.of(new Change(seen.get(), actual, next.floor()));
    }

    private void write(Scale scale, FloorNote note) {
        Book before = book.orElseThrow();
        // Of what isn't taken nothing is known until it was read again.
        book = Optional.empty();
        book = Optional.of(notes.write(namespace, before, scale, note));
    }

    private FloorNote claimed(Scale scale, FloorNote before, Map<String, Integer> wanted, Instant now) {
        Set<String> all = new TreeSet<>(wanted.keySet());
        before.claims().keySet().stream().filter(who -> who.startsWith(owner)).forEach(all::add);
        FloorNote next = before;
        for (String who : all) {
            Claim claim = new Claim(scale, who);
            // Without a claim nothing is held: what was found the last time may have been changed since.
            Floor last = before.claims().containsKey(who)
                    ? floors.getOrDefault(claim, new Floor(before.claims().get(who), now))
                    : new Floor(before.found(), now);
            Floor floor = last.next(before.found(), wanted.getOrDefault(who, 0), step, now);
            floors.put(claim, floor);
            next = next.claimed(who, floor.held());
        }
        return next;
    }

    private boolean waits(Scale scale, Instant now) {
        return Optional.ofNullable(resets.get(scale))
                .filter(reset ->
                        reset.times() >= RESETS || now.isBefore(reset.at().plus(AFTER_A_RESET)))
                .isPresent();
    }
}
