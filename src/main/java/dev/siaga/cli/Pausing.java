package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.EstateMapping;
import dev.siaga.rules.failover.model.Reason;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Every city has a policy of its own, so a pause holds in the cities of the contexts that are named. */
abstract class Pausing extends EstateCommand implements Runnable {
    private record InCity(String context, FailoverPolicy policy) {
        boolean paused() {
            return Boolean.TRUE.equals(policy.getSpec().paused());
        }

        /** Empty also if the operator hasn't seen the latest policy yet. */
        Optional<Condition> condition(String type) {
            return Optional.ofNullable(policy.getStatus())
                    .filter(status -> Objects.equals(
                            status.observedGeneration(), policy.getMetadata().getGeneration()))
                    .flatMap(status -> status.condition(type));
        }

        String told(String what) {
            return "%s/%s %s in %s"
                    .formatted(
                            policy.getMetadata().getNamespace(),
                            policy.getMetadata().getName(),
                            what,
                            context);
        }
    }

    private Pausing() {}

    private InCity read(Cluster cluster) {
        return new InCity(cluster.context(), cluster.meant(FailoverPolicy.class, estate()));
    }

    /** One city may be down just then: what was done in the others holds, and is told. */
    private void change(String what, String patch) {
        List<Connection.Answer<String>> answers = connection().everywhere(cluster -> {
            InCity city = read(cluster);
            cluster.patch(city.policy(), patch);
            return city.told(what);
        });
        output().lines(Connection.results(answers));
        Connection.requireAll(answers);
    }

    @Command(
            name = "pause",
            description = {
                "Begin maintenance mode: no failover, switchover, rewind or deletion starts. Routing and fencing go on.",
                "Name the contexts of all cities: a city that isn't paused may still take over."
            })
    static final class Pause extends Pausing {
        private static final Duration TO_RECORD = Duration.ofMinutes(1);

        @Option(
                names = "--restore",
                description =
                        "Announce that you will restore the primary to an earlier point in time. After the pause, the standby cities follow it.")
        private boolean restore;

        @Override
        public void run() {
            Optional<InCity> primary = restore ? Optional.of(primaryCity()) : Optional.empty();
            super.change("paused", "{\"spec\":{\"paused\":true}}");
            primary.ifPresent(this::announce);
        }

        private InCity primaryCity() {
            List<Connection.Answer<InCity>> answers = connection().everywhere(super::read);
            Connection.requireAll(answers);
            return Connection.results(answers).stream()
                    .filter(city -> Move.leads(city.policy())
                            && city.policy().getStatus().epoch() != null)
                    .findFirst()
                    .orElseThrow(
                            () -> new Problem(
                                    "--restore: none of these contexts is that of a primary city that runs its database, so nothing was done: name all cities with --contexts, and see kubectl siaga status"));
        }

        /** The human may stop the primary only when the quorum has the announcement. */
        private void announce(InCity primary) {
            long epoch = primary.policy().getStatus().epoch();
            connection().in(primary.context(), cluster -> {
                FailoverPolicy paused = super.read(cluster).policy();
                cluster.annotate(paused, EstateMapping.RESTORE, EstateMapping.restoreAnnouncement(paused, epoch));
                new Waiting(TO_RECORD, output()::say)
                        .until(
                                "the announcement",
                                () -> super.read(cluster)
                                                .condition(Reason.RESTORE_ANNOUNCED.word())
                                                .isPresent()
                                        ? Optional.empty()
                                        : Optional.of(
                                                "the operator in %s hasn't recorded it".formatted(cluster.context())),
                                "Don't restore yet. The primary must run, and its operator must be of this version: see kubectl siaga status");
                return paused;
            });
            output().say("a restore of the primary in %s is announced for epoch %d"
                    .formatted(primary.context(), epoch));
        }
    }

    @Command(
            name = "resume",
            description = {
                "End maintenance mode. It first shows what each city will do.",
                "At a terminal it asks if that moves the primary or removes data."
            })
    static final class Resume extends Pausing {
        @Mixin
        private Consent consent;

        @Override
        public void run() {
            List<Connection.Answer<InCity>> answers = connection().everywhere(super::read);
            List<InCity> paused =
                    Connection.results(answers).stream().filter(InCity::paused).toList();
            paused.forEach(city -> output().say("%s: %s"
                    .formatted(
                            city.context(),
                            city.condition("Paused")
                                    .map(Condition::getMessage)
                                    .orElse("after the pause: unknown, because its operator hasn't said"))));
            if (consent.dryRun()) {
                Connection.requireAll(answers);
                return;
            }
            // Scripts of earlier releases call this without --yes.
            if (atTerminal() && !paused.stream().allMatch(Resume::doesNothing)) {
                consent.require("resume", output());
            }
            super.change(
                    "resumed",
                    "{\"metadata\":{\"annotations\":{\"%s\":null}},\"spec\":{\"paused\":false}}"
                            .formatted(EstateMapping.RESTORE));
        }

        private static boolean doesNothing(InCity city) {
            return city.condition("Paused")
                    .filter(condition -> "NothingPending".equals(condition.getReason()))
                    .isPresent();
        }

        private static boolean atTerminal() {
            return System.console() != null && System.console().isTerminal();
        }
    }
}
