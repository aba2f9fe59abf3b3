package dev.siaga.patroni;

import dev.siaga.adapter.patroni.MemberRecord;
import dev.siaga.adapter.patroni.PatroniMember;
import dev.siaga.adapter.postgres.Listening;
import dev.siaga.estate.EstateState;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.OptionalInt;

/**
 * Sees the end of a primary that a planned move stops. Patroni tells of it a second later, which it gives standbys to catch up, and no city writes
 * meanwhile. PostgreSQL listens until all its sessions have ended.
 */
public final class ShutdownProbe {
    /** Asks whether a server listens at an address. */
    @FunctionalInterface
    public interface Question {
        Listening at(String host, int port);
    }

    private final Question question;

    ShutdownProbe(Question question) {
        this.question = question;
    }

    /** The member as what it is. Where its database was never reached a refusal proves nothing: it may be a firewall's. */
    Member judged(EstateState estate, Pod pod, PatroniMember address, Member seen) {
        boolean hands =
                estate.permit() instanceof Permit.Primary held && held.handing().isPresent();
        return switch (seen) {
            case Member.Running running
            when running.running(Member.Role.PRIMARY) -> {
                boolean there = hands && listening(pod, address) == Listening.YES;
                estate.lastReign().asked(seen.name(), there);
                yield seen;
            }
            // Also once the permit says standby: what was seen holds until Patroni says the same.
            case Member.Stopped stopping
            when stopping.stopping() && estate.lastReign().reached(seen.name()) ->
                listening(pod, address) == Listening.NO ? stopping.over() : seen;
            default -> seen;
        };
    }

    private Listening listening(Pod pod, PatroniMember address) {
        OptionalInt port = MemberRecord.databasePort(pod.getMetadata().getAnnotations());
        return port.isPresent() ? question.at(address.address().getHost(), port.getAsInt()) : Listening.UNKNOWN;
    }
}
