package dev.siaga.simulation;

import dev.siaga.rules.failover.model.Permit;
import dev.siaga.simulation.Postgres.Source;
import dev.siaga.simulation.Postgres.State;
import dev.siaga.simulation.Timeline.End;
import java.util.Optional;

/**
 * Streaming between databases, a step every so often: a standby gets what its sender had a step ago. What PostgreSQL and Patroni know of
 * forks are timeline numbers only; a fork that they can't see and stream over is corrupt data.
 */
final class Replication {
    private static final long TICK = 150 * World.MS;

    private final SimEstate estate;

    Replication(SimEstate estate) {
        this.estate = estate;
        estate.world.after(TICK, this::tick);
    }

    private void tick() {
        for (Member member : estate.members) {
            Postgres standby = member.database;
            if (standby.state == State.RECOVERY && !standby.frozen && !standby.replay.underWay()) {
                Optional<Postgres> sender = sender(member, standby.source);
                if (sender.isEmpty()) {
                    standby.streaming &= waitsForShutdown(standby);
                } else {
                    if (standby.source instanceof Source.Remote(int city)) {
                        estate.cities.get(city).balancer.connects(standby);
                    }
                    stream(standby, sender.get(), sender.get().sent);
                    if (standby.streaming) {
                        standby.replay.streams();
                    }
                }
            }
        }
        for (Member member : estate.members) {
            member.database.commits.received();
            member.database.sent = member.database.log;
        }
        estate.world.after(estate.replicationStalls ? TICK * 20 : TICK, this::tick);
    }

    /** Who sends to a member with this source now: one that runs, can be reached and has data. In another city that is its leader, unless the {@link Balancer} was late. */
    Optional<Postgres> sender(Member member, Source source) {
        return switch (source) {
            case Source.Nowhere ignored -> Optional.empty();
            case Source.Local(Member leader) ->
                Optional.of(leader.database).filter(Replication::sends).filter(s -> s.member != member);
            case Source.Remote(int city) -> {
                if (!estate.network.bothWays(city, member.city.index)
                        || estate.starved[member.city.index]
                        || estate.cities.get(city).balancer.down) {
                    yield Optional.empty();
                }
                SimCity there = estate.cities.get(city);
                yield there.balancer.detour(member.database).or(() -> leader(there));
            }
        };
    }

    private static Optional<Postgres> leader(SimCity city) {
        Postgres standbyLeader = null;
        for (Member member : city.members) {
            if (sends(member.database)) {
                if (member.database.state == State.PRIMARY) {
                    return Optional.of(member.database);
                }
                if (member.supervisor.leads()) {
                    standbyLeader = member.database;
                }
            }
        }
        return Optional.ofNullable(standbyLeader);
    }

    /** Gives a member without data that of its sender, if it has one. */
    boolean clone(Postgres empty, Source source) {
        estate.world.running.sleep(estate.world.between(500 * World.MS, 3 * World.S));
        Optional<Postgres> from = sender(empty.member, source);
        from.ifPresent(sender -> {
            empty.log = sender.sent;
            empty.mixed = sender.mixed;
            empty.spoilt = false;
            empty.fetched = null;
            empty.dataSince = estate.world.now();
            empty.follow(source);
            empty.start(false);
        });
        return from.isPresent();
    }

    /** Whether a member of another city streams from this one now. */
    boolean receives(Postgres standby, Postgres from) {
        return standby.state == State.RECOVERY
                && !standby.frozen
                && standby.streaming
                && sender(standby.member, standby.source).filter(from::equals).isPresent();
    }

    static boolean sends(Postgres database) {
        return (database.state == State.PRIMARY || database.state == State.RECOVERY)
                && !database.frozen
                && !database.replay.underWay()
                && database.sent != null;
    }

    private void stream(Postgres standby, Postgres sender, End sent) {
        if (!standby.log.timeline().system.equals(sent.timeline().system)) {
            standby.streaming = false;
            return;
        }
        if (standby.log.prefixOf(sent)) {
            standby.mixed |= sender.mixed;
            standby.log = sent;
            standby.streaming = true;
            return;
        }
        if (standby.log.prefixOf(sender.log)) {
            standby.streaming = true;
            return;
        }
        standby.streaming = false;
        sender.commits.claimed(standby);
        long fork = standby.log.believedFork(sender.log);
        if (fork >= 0 && fork >= standby.log.lsn()) {
            boolean covered = sender.log.timeline().number > standby.log.timeline().number
                    || sender.log.lsn() >= standby.log.lsn();
            if (covered && !sender.log.prefixOf(standby.log) && !givenUp(standby)) {
                mix(standby, sender);
            }
            return;
        }
        if (estate.cloudNativePg()) {
            standby.fetched = sender.log.timeline(); // only Siaga has a standby rewound
        } else if (standby.source instanceof Source.Local || sender.state == State.PRIMARY) {
            rewind(standby, sender); // against another city, Patroni asks for one that accepts writes
        }
    }

    /** A city that hasn't turned to the holder yet is still to tell forks; one that has keeps what it streams for good. */
    private void mix(Postgres standby, Postgres sender) {
        long turned = standby.member.city.kube.permit().epoch();
        if (estate.witness.holder().filter(h -> h.epoch() > turned).isPresent()) {
            estate.world.trace(() -> standby.member.name + " streams another log");
            standby.mixed = true;
        } else {
            estate.witness.violated("corruption: %s at %s streams from %s at %s, which is another log"
                    .formatted(standby.member.name, standby.log, sender.member.name, sender.log));
        }
    }

    /** What its city is about to make anew harms nobody unless it outlives that: no member may hold the lock meanwhile. */
    private static boolean givenUp(Postgres standby) {
        return standby.member.city.kube.permit() instanceof Permit.Recloning r
                && World.BEGAN.plusNanos(standby.dataSince).isBefore(r.until());
    }

    private void rewind(Postgres standby, Postgres sender) {
        estate.world.trace(() -> standby.member.name + " at " + standby.log + " is rewound to " + sender.log);
        estate.copies.rewinds(standby.member);
        standby.rewinding = true;
        standby.stopForRewind();
        Process then = standby.member.process;
        estate.world.after(estate.world.between(300 * World.MS, 3 * World.S), () -> {
            if (standby.member.process != then || !standby.rewinding) {
                return;
            }
            standby.rewinding = false;
            if (!sends(sender) || estate.world.chance(0.08)) {
                if (estate.world.chance(0.5)) {
                    standby.member.wipe();
                } else {
                    standby.start(false);
                }
                return;
            }
            End common = standby.log.commonWith(sender.log);
            long believed = standby.log.believedFork(sender.log);
            boolean misled = believed > common.lsn();
            if (misled && givenUp(standby)) {
                standby.mixed = true;
            } else if (misled) {
                estate.witness.violated("corruption: %s at %s is rewound by numbers to %d, but parted at %s"
                        .formatted(standby.member.name, standby.log, believed, common));
            }
            standby.log = common;
            standby.start(false);
        });
    }

    /** The connection stays until the sender has really stopped. */
    private boolean waitsForShutdown(Postgres standby) {
        return estate.members.stream()
                .anyMatch(m -> m.database.state == State.STOPPING
                        && !m.stoppingStandby
                        && reaches(m.database, standby.member, standby.source));
    }

    private boolean reaches(Postgres primary, Member standby, Source source) {
        return switch (source) {
            case Source.Nowhere ignored -> false;
            case Source.Local(Member leader) -> leader.database == primary;
            case Source.Remote(int city) ->
                primary.member.city.index == city
                        && estate.network.bothWays(city, standby.city.index)
                        && !estate.starved[standby.city.index]
                        && !primary.member.city.balancer.down
                        && primary.member.city.balancer.detour(standby.database).orElse(primary) == primary;
        };
    }

    /** A clean shutdown waits for every standby that streams from it. */
    void finish(Postgres primary) {
        for (Member member : estate.members) {
            Postgres standby = member.database;
            if (standby.state == State.RECOVERY
                    && !standby.frozen
                    && standby.streaming
                    && reaches(primary, member, standby.source)
                    && standby.log.prefixOf(primary.log)) {
                standby.log = primary.log;
            }
        }
    }
}
