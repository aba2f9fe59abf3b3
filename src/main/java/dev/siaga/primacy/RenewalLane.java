package dev.siaga.primacy;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.operator.Turnstile;
import java.time.Duration;

/**
 * Where renewals wait for each other. Estates that hold primacy have a lane of their own. They need the API server last
 * and the others need it first, so in one lane each permit would wait for all standby estates.
 *
 * @param api for the requests that each estate makes by itself
 */
record RenewalLane(Turnstile api, Renewals quorum) {
    RenewalLane(Etcd etcd) {
        this(new Turnstile(16, Duration.ofSeconds(1)), new Renewals(etcd));
    }
}
