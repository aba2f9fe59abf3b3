package dev.siaga.quorum;

import static dev.siaga.quorum.Numbers.nullable;
import static dev.siaga.quorum.Numbers.optional;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.siaga.estate.QuorumCache;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.traffic.Quantiles;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.traffic.Serving;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.words.City;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** A {@link Heartbeat} with what else a city tells, as JSON at the quorum. */
@RegisterForReflection
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
record BeaconDocument(
        String city,
        Heartbeat.Role role,
        int members,
        int healthy,
        String systemIdentifier,
        long timeline,
        long position,
        long permitEpoch,
        long fenceGraceMillis,
        long fencedEpoch,
        long highestEpoch,
        String highestHolder,
        String unsound,
        String crowded,
        Heartbeat.Services services,
        boolean balked,
        boolean unsteady,
        long lookedAt,
        boolean setBack,
        TrafficDocument traffic,
        WatchDocument watch,
        String leader,
        SealDocument seal,
        Boolean witnessDown,
        Long unreplayed,
        Boolean primaryUnreachable,
        Boolean diverged,
        Boolean unfit,
        List<String> cities) {
    Heartbeat parse() {
        return new Heartbeat(
                new City(city),
                Objects.requireNonNull(role, "role"),
                members,
                healthy,
                Optional.ofNullable(systemIdentifier),
                timeline,
                new Lsn(position),
                permitEpoch,
                Duration.ofMillis(QuorumDocuments.atLeastOne("fenceGraceMillis", fenceGraceMillis)),
                fencedEpoch,
                highestEpoch,
                Optional.ofNullable(unsound),
                new Heartbeat.Standing(
                        Optional.ofNullable(crowded),
                        Optional.ofNullable(services).orElse(Heartbeat.Services.UNKNOWN),
                        watched().weaknesses(),
                        balked,
                        unsteady,
                        Boolean.TRUE.equals(witnessDown),
                        Boolean.TRUE.equals(primaryUnreachable),
                        Boolean.TRUE.equals(diverged),
                        fitness()),
                Optional.ofNullable(highestHolder).map(City::new),
                Optional.ofNullable(leader),
                Optional.ofNullable(seal).map(SealDocument::parse),
                unreplayed == null ? 0 : Math.max(0, unreplayed),
                cities == null ? List.of() : cities.stream().map(City::new).toList());
    }

    static BeaconDocument of(Heartbeat b, QuorumCache.Reported sight, CityTraffic traffic, CityFindings findings) {
        return new BeaconDocument(
                b.city().name(),
                b.role(),
                b.members(),
                b.healthy(),
                b.systemIdentifier().orElse(null),
                b.timeline(),
                b.position().bytes(),
                b.permitEpoch(),
                b.fenceGrace().toMillis(),
                b.fencedEpoch(),
                b.highestEpoch(),
                b.highestHolder().map(City::name).orElse(null),
                b.ineligibleReason().orElse(null),
                b.standing().crowded().orElse(null),
                b.standing().services(),
                b.standing().failedAsPrimary(),
                b.standing().unsteady(),
                sight.lookedAt(),
                sight.setBack(),
                TrafficDocument.of(traffic),
                WatchDocument.of(findings, b.standing().degraded()),
                b.leader().orElse(null),
                b.receiverStopped().map(SealDocument::of).orElse(null),
                b.standing().witnessDown() ? true : null,
                b.unreplayed() == 0 ? null : b.unreplayed(),
                b.standing().primaryUnreachable() ? true : null,
                b.standing().diverged() ? true : null,
                b.standing().fitness() == Heartbeat.Fitness.UNTOLD
                        ? null
                        : b.standing().unfit(),
                b.declared().isEmpty()
                        ? null
                        : b.declared().stream().map(City::name).toList());
    }

    private Heartbeat.Fitness fitness() {
        return Optional.ofNullable(unfit)
                .map(is -> is ? Heartbeat.Fitness.UNFIT : Heartbeat.Fitness.FIT)
                .orElse(Heartbeat.Fitness.UNTOLD);
    }

    QuorumCache.Reported sight() {
        return new QuorumCache.Reported(lookedAt, setBack);
    }

    CityTraffic parseTraffic() {
        return traffic == null ? CityTraffic.UNKNOWN : traffic.parse();
    }

    CityFindings parseFindings() {
        return watched().parse();
    }

    private WatchDocument watched() {
        return Optional.ofNullable(watch).orElse(WatchDocument.NONE);
    }

    @RegisterForReflection
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record TrafficDocument(
            Map<String, Serving> services,
            Double requestsPerSecond,
            Double spare,
            Double p50,
            Double p95,
            Double p99,
            Map<String, RoomDocument> rooms,
            Map<String, String> sentTo) {
        CityTraffic parse() {
            return new CityTraffic(
                    Optional.ofNullable(services).orElse(Map.of()),
                    optional(requestsPerSecond),
                    optional(spare),
                    new Quantiles(optional(p50), optional(p95), optional(p99)),
                    Optional.ofNullable(rooms).orElse(Map.of()).entrySet().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey, room -> room.getValue().parse())),
                    Optional.ofNullable(sentTo).orElse(Map.of()));
        }

        static TrafficDocument of(CityTraffic t) {
            return new TrafficDocument(
                    t.services(),
                    nullable(t.requestsPerSecond()),
                    nullable(t.spare()),
                    nullable(t.answered().p50()),
                    nullable(t.answered().p95()),
                    nullable(t.answered().p99()),
                    t.rooms().isEmpty()
                            ? null
                            : t.rooms().entrySet().stream()
                                    .collect(Collectors.toMap(
                                            Map.Entry::getKey, room -> RoomDocument.of(room.getValue()))),
                    t.sentTo().isEmpty() ? null : t.sentTo());
        }
    }

    @RegisterForReflection
    @JsonIgnoreProperties(ignoreUnknown = true)
    record RoomDocument(int ready, int most, int carries) {
        Room parse() {
            return new Room(ready, most, Math.max(1, carries));
        }

        static RoomDocument of(Room room) {
            return new RoomDocument(room.ready(), room.most(), room.carries());
        }
    }
}
