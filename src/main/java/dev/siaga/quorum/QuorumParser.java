package dev.siaga.quorum;

import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.QuorumCache;
import dev.siaga.estate.QuorumReading;
import dev.siaga.quorum.QuorumDocuments.EpochDocument;
import dev.siaga.quorum.QuorumDocuments.HolderDocument;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.words.City;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Makes readings of one estate's documents. From one look to the next most of them stay as they were, and of those that change it is mostly one
 * beacon: what says the same as at the last look isn't parsed again.
 */
public final class QuorumParser {
    /** A move is written with its epoch. What is further ahead nobody has won, and it isn't told to anybody. */
    private static final int AHEAD = 10;

    private final String prefix;
    private final Memory<Quorum.Holder> holders =
            new Memory<>(text -> parsed(text, HolderDocument.class, HolderDocument::parse));
    private final Memory<EpochRecord> epochs = new Memory<>(QuorumParser::epoch);
    private final Memory<Told> cities = new Memory<>(QuorumParser::told);
    private final Memory<PrimaryChange> moves = new Memory<>(QuorumDocuments::move);
    private final Memory<List<Outage>> outageLists = new Memory<>(text -> Optional.of(OutagesDocument.read(text)));
    private final Memory<LogicalSlots> slotRecords = new Memory<>(QuorumParser::slots);
    private List<KeyValue> lastPairs = List.of();
    private QuorumReading lastReading = QuorumReading.EMPTY;

    /** All that one city tells. */
    private record Told(Heartbeat beacon, CityTraffic traffic, CityFindings findings, QuorumCache.Reported sight) {}

    public QuorumParser(EstateKey estate) {
        this.prefix = estate.prefix();
    }

    public synchronized QuorumReading read(List<KeyValue> pairs) {
        if (!pairs.equals(lastPairs)) {
            lastReading = reading(pairs);
            lastPairs = pairs;
            holders.forgetUnread();
            epochs.forgetUnread();
            cities.forgetUnread();
            moves.forgetUnread();
            outageLists.forgetUnread();
            slotRecords.forgetUnread();
        }
        return lastReading;
    }

    /** The holder may be gone, and its beacon stays until its session ends: whoever takes over needs the word of the others. */
    private static long oldest(Map<String, Long> spoken, Optional<Quorum.Holder> holder) {
        holder.ifPresent(h -> spoken.remove("cities/" + h.city()));
        return spoken.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
    }

    private QuorumReading reading(List<KeyValue> pairs) {
        Optional<Quorum.Holder> holder = Optional.empty();
        Optional<EpochRecord> epoch = Optional.empty();
        Optional<String> unreadable = Optional.empty();
        long epochRevision = 0;
        Map<String, Long> spoken = new HashMap<>();
        boolean saidSetBack = false;
        long contradicted = 0;
        long epochCreated = 0;
        Map<City, Heartbeat> heartbeats = new HashMap<>();
        Map<City, CityTraffic> traffic = new HashMap<>();
        Map<City, CityFindings> findings = new HashMap<>();
        TreeMap<Long, PrimaryChange> byEpoch = new TreeMap<>();
        List<Outage> outages = List.of();
        LogicalSlots slots = LogicalSlots.NONE;
        for (KeyValue pair : pairs) {
            if (!pair.key().startsWith(prefix)) {
                continue;
            }
            String name = pair.key().substring(prefix.length());
            if (name.equals("holder")) {
                holder = holders.of(pair);
                unreadable = holder.isEmpty() ? Optional.of(pair.key()) : unreadable;
            } else if (name.equals("epoch")) {
                epoch = epochs.of(pair);
                unreadable = epoch.isEmpty() ? Optional.of(pair.key()) : unreadable;
                epochRevision = pair.modRevision();
                epochCreated = pair.createRevision();
            } else if (name.startsWith("cities/")) {
                spoken.put(name, pair.modRevision());
                Optional<Told> said = cities.of(pair)
                        .filter(told -> name.equals("cities/" + told.beacon().city()));
                if (said.isPresent()) {
                    City city = said.get().beacon().city();
                    heartbeats.put(city, said.get().beacon());
                    traffic.put(city, said.get().traffic());
                    findings.put(city, said.get().findings());
                    saidSetBack |= said.get().sight().setBack();
                    if (said.get().sight().lookedAt() >= pair.modRevision()) {
                        contradicted = Math.max(contradicted, pair.modRevision());
                    }
                }
            } else if (name.equals(OutagesDocument.NAME)) {
                outages = outageLists.of(pair).orElseThrow();
            } else if (name.equals(SlotsDocument.NAME)) {
                slots = slotRecords.of(pair).orElse(LogicalSlots.NONE);
            } else if (name.startsWith("moves/")) {
                moves.of(pair).ifPresent(move -> {
                    if (isOf(move.epoch(), name)) {
                        byEpoch.put(move.epoch(), move);
                    } else {
                        byEpoch.putIfAbsent(move.epoch(), move);
                    }
                });
            }
        }
        epoch.ifPresent(last -> byEpoch.tailMap(last.epoch() + AHEAD, false).clear());
        List<PrimaryChange> history = List.copyOf(byEpoch.values());
        List<PrimaryChange> latest = history.subList(Math.max(0, history.size() - EstateParts.MOVES), history.size());
        return new QuorumReading(
                holder,
                epoch,
                epochRevision,
                heartbeats,
                oldest(spoken, holder),
                epoch.isPresent() && (saidSetBack || contradicted > epochCreated),
                traffic,
                findings,
                latest.reversed(),
                outages,
                slots,
                unreadable);
    }

    /** Whether a move stands under the key of its own epoch, with or without leading zeros: of several of one epoch that one counts. */
    private static boolean isOf(long epoch, String name) {
        String number = Long.toString(epoch);
        int at = "moves/".length();
        while (at < name.length() - number.length() && name.charAt(at) == '0') {
            at++;
        }
        return name.substring(at).equals(number);
    }

    /** Empty for a record that is unreadable, or too long. */
    public static Optional<EpochRecord> epoch(String text) {
        return text.length() > EstateParts.LONGEST_DOCUMENT
                ? Optional.empty()
                : parsed(text, EpochDocument.class, EpochDocument::parse);
    }

    static Optional<LogicalSlots> slots(String text) {
        return parsed(text, SlotsDocument.class, SlotsDocument::parse);
    }

    private static Optional<Told> told(String text) {
        return QuorumDocuments.read(text, BeaconDocument.class)
                .flatMap(document -> meant(document, BeaconDocument::parse)
                        .map(heartbeat -> new Told(
                                heartbeat,
                                meant(document, BeaconDocument::parseTraffic).orElse(CityTraffic.UNKNOWN),
                                meant(document, BeaconDocument::parseFindings).orElse(CityFindings.NONE),
                                document.sight())));
    }

    private static <D, T> Optional<T> parsed(String text, Class<D> type, Function<D, T> parse) {
        return QuorumDocuments.read(text, type).flatMap(document -> meant(document, parse));
    }

    /** Empty for a document that makes no sense. */
    private static <D, T> Optional<T> meant(D document, Function<D, T> parse) {
        try {
            return Optional.of(parse.apply(document));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** What each key's text meant at the last look. */
    private static final class Memory<T> {
        private record Known<T>(String text, Optional<T> meaning) {}

        private final Function<String, Optional<T>> parse;
        private Map<String, Known<T>> last = Map.of();
        private Map<String, Known<T>> read = new HashMap<>();

        Memory(Function<String, Optional<T>> parse) {
            this.parse = parse;
        }

        Optional<T> of(KeyValue pair) {
            Known<T> known = last.get(pair.key());
            if (known == null || !known.text().equals(pair.value())) {
                known = new Known<>(pair.value(), parse.apply(pair.value()));
            }
            read.put(pair.key(), known);
            return known.meaning();
        }

        /** What wasn't there at this look is gone. */
        void forgetUnread() {
            last = read;
            read = new HashMap<>();
        }
    }
}
