package dev.siaga.adapter.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.ClientsOnly;
import dev.siaga.adapter.patroni.PatroniAccess.ClientCertificate;
import dev.siaga.adapter.patroni.PatroniAccess.Tls;
import dev.siaga.adapter.patroni.PatroniAnswer.Answered;
import dev.siaga.adapter.patroni.PatroniAnswer.Refused;
import dev.siaga.adapter.patroni.PatroniAnswer.Unreachable;
import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Credentials;
import dev.siaga.lab.Patience;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Lsn;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What Siaga takes for granted of Patroni, seen on a real one: two clusters, one of which follows the other. {@code make facts} runs it against each version that is
 * supported; another one is tried by PATRONI=VERSION.
 */
@Tag("slow")
@QuarkusTest
@TestProfile(ClientsOnly.class)
class PatroniFactsIT extends TwoClusters {
    @Test
    void aMemberSaysWhatItIsAndHowFarItsLogReaches() {
        MemberStatus first = status(primary).orElseThrow();
        MemberStatus second = status(standby).orElseThrow();

        assertTrue(first.running() && first.promotable() && !first.paused(), first::toString);
        assertTrue(first.location().isPresent() && first.timeline().isPresent(), first::toString);
        assertEquals(first.systemIdentifier(), second.systemIdentifier());
        assertTrue(first.systemIdentifier().isPresent() && first.dcsLastSeen().isPresent(), first::toString);
        assertTrue(VERSION.stream().allMatch(first.patroni().version()::equals), first::toString);
        assertEquals(Set.of(standby.scope() + "-0"), first.followers());
        assertTrue(second.running() && second.received().isPresent(), second::toString);
        assertEquals(new Answered<>(true), client.isPrimary(primary.open()));
        assertEquals(new Answered<>(false), client.isPrimary(standby.open()));
    }

    /** Patroni's own answer may lack a null that is stored, until it has read its configuration again. */
    @Test
    void aChangeIsMergedAndItsNullsAreStoredOnlyInsideWhatIsNew() {
        change(primary, "{'facts':{'stored':null,'deleted':1}}");
        change(primary, "{'facts':{'deleted':null}}");
        assertEquals("{\"stored\":null}", stored().path("facts").toString());

        change(primary, "{'facts':{'stored':null}}");
        assertEquals("{\"stored\":null}", stored().path("facts").toString(), "a null doesn't delete a null");

        change(primary, "{'facts':null}");
        assertFalse(stored().has("facts"));
    }

    /** /config tells what was asked for, the lock what Patroni goes by. */
    @Test
    void patroniRaisesATtlThatIsTooShortAndDoesNotSaySo() {
        change(primary, "{'ttl':5}");
        until("the configuration", () -> configuration(primary).path("ttl").asInt() == 5);
        String renewed = lock().get("renewTime");
        until("another renewal", () -> !lock().get("renewTime").equals(renewed));

        assertEquals("20", lock().get("ttl"));
        change(primary, "{'ttl':20}");
    }

    @Test
    void anOldPrimaryThatFollowsWithoutASlotStartsAgain() {
        handOver(following(standby));
        standby.stop();
        standby.start();

        oneStreamsFromTheOther();
    }

    @Test
    void aSlotThatIsNullKeepsAMemberFromStartingUntilItIsPutRight() {
        handOver(document("{'standby_cluster':{'host':'127.0.0.1','port':%d,'primary_slot_name':null}}"
                .formatted(standby.port())));
        assertTrue(status(standby).filter(MemberStatus::running).isEmpty(), "it shouldn't have started");

        Optional<Upkeep> lacking = client.tryChange(standby.open(), Set.of(), Optional::empty)
                .asOptional()
                .orElseThrow();
        client.putRight(standby.open(), lacking.orElseThrow());

        oneStreamsFromTheOther();
    }

    /** Patroni makes it when it begins to promote, from the last restart point on: an old primary or another standby finds the log there. */
    @Test
    void aSlotOfAPrimaryClusterHoldsNoLogInAStandbyCityAndIsThereFromThePromotionOn() throws Exception {
        for (RealPatroni one : List.of(primary, standby)) {
            change(one, "{'slots':{'everywhere':{'type':'physical'}}}");
            until("the slot", () -> configuration(one).path("slots").has("everywhere"));
            change(
                    one,
                    Upkeep.of(bytes(configuration(one)), Set.of("marked"), Optional::empty)
                            .orElseThrow());
        }
        until(
                "slots",
                () -> slot(primary, "marked").isPresent()
                        && slot(standby, "everywhere").isPresent());
        Optional<Lsn> held = slot(standby, "everywhere");
        boolean marks = !status(primary).orElseThrow().patroni().version().startsWith("4.0");

        writeLog();
        assertEquals(held, slot(standby, "everywhere"), "nobody moves it on");
        assertEquals(marks, slot(standby, "marked").isEmpty());

        long before = status(primary).orElseThrow().timeline().orElseThrow();
        handOver(following(standby));
        Lsn fork = endOf(before);
        Lsn kept = slot(primary, "marked").orElseThrow();
        assertTrue(kept.compareTo(fork) <= 0, () -> kept + " is after " + fork);

        List.of(primary, standby).forEach(one -> change(one, "{'slots':null}"));
    }

    @Test
    void thePrimaryOfANewTimelineTellsWhereItBegan() {
        long before = status(primary).orElseThrow().timeline().orElseThrow();
        handOver(following(standby));

        assertTrue(endOf(before).compareTo(Lsn.ZERO) > 0);
        until("the timeline", () -> status(primary).orElseThrow().timeline().orElse(0) == before + 1);
    }

    /** A query that replay has to wait for holds the promotion back: the member has the lock, and is no primary yet. */
    @Test
    void aMemberThatIsBeingPromotedHasTheLockAndIsStillInRecovery() throws Exception {
        primary.execute("CREATE TABLE IF NOT EXISTS held (id int)");
        Lsn written = status(primary).orElseThrow().location().orElseThrow();
        until("the table", () -> standby.ask("SELECT to_regclass('held')").isPresent());
        try (var reader = standby.connect()) {
            reader.setAutoCommit(false);
            reader.createStatement().executeQuery("SELECT * FROM held");
            primary.execute("DROP TABLE held");
            until(
                    "the drop's log",
                    () -> status(standby)
                                    .flatMap(MemberStatus::received)
                                    .orElseThrow()
                                    .compareTo(written)
                            > 0);
            change(primary, ConfigPatch.follow("127.0.0.1", standby.port(), Optional.empty()));
            change(standby, ConfigPatch.promote());

            until("the lock", () -> client.isPrimary(standby.open()).equals(new Answered<>(true)));
            MemberStatus promoting = status(standby).orElseThrow();
            assertTrue(promoting.location().isEmpty(), promoting::toString);
            assertTrue(promoting.role() != Role.PRIMARY, promoting::toString);
        }
        swap();
        oneStreamsFromTheOther();
    }

    @Test
    void commitsWaitForAMemberOfAnotherClusterByItsNameAndForWhoeverElseHasThat() throws IOException {
        String follower = standby.scope() + "-0";
        change(primary, ConfigPatch.awaitReceipts(Optional.of("ANY 1 (\"%s\")".formatted(follower))));
        until("its receipt to count", () -> counted().equals(Set.of(follower)));

        Process namesake = primary.receiver(follower);
        try {
            until("both to count", () -> syncStates().equals(List.of("quorum", "quorum")));
            assertEquals(Set.of(), counted());
            assertEquals(Set.of(follower), status(primary).orElseThrow().shared());
        } finally {
            namesake.destroyForcibly();
        }
        until("it to count alone again", () -> counted().equals(Set.of(follower)));

        change(primary, ConfigPatch.awaitReceipts(Optional.empty()));
        until("nobody's to count", () -> counted().isEmpty());
        assertEquals(Set.of(follower), status(primary).orElseThrow().followers());
    }

    /** Nobody can ask Patroni what PostgreSQL goes by. Each loop renews the lock, and has PostgreSQL read its configuration at its end. */
    @Test
    void whoIsToFollowNobodyReceivesNothingOnceTheLockWasRenewedThreeTimes() throws Exception {
        var nowhere = Estate.Upstream.NOWHERE;
        change(standby, ConfigPatch.follow(nowhere.host(), nowhere.port(), Optional.empty()));
        awaitLoops(standby);

        assertEquals(Optional.empty(), standby.ask("SELECT status FROM pg_stat_wal_receiver"));
        assertTrue(standby.ask("SHOW primary_conninfo").orElseThrow().contains("port=" + nowhere.port()));
        assertFalse(status(standby).orElseThrow().streams());
        change(standby, ConfigPatch.follow("127.0.0.1", primary.port(), Optional.empty()));
        oneStreamsFromTheOther();
    }

    /** While Patroni is paused it chooses nobody by itself. */
    @Test
    void whoIsNamedLeadsAStandbyClusterThatNobodyLeads() throws InterruptedException {
        change(standby, "{'pause':true}");
        until("a pause", () -> status(standby).filter(MemberStatus::paused).isPresent());
        city.client()
                .configMaps()
                .inNamespace(RealPatroni.NAMESPACE)
                .withName(standby.scope() + "-leader")
                .patch("{\"metadata\":{\"annotations\":{\"leader\":null}}}");
        Thread.sleep(3000); // three of its loops
        assertFalse(lock(standby).containsKey("leader"));

        client.lead(standby.open(), standby.scope() + "-0");

        until("a leader", () -> (standby.scope() + "-0").equals(lock(standby).get("leader")));
        change(standby, "{'pause':null}");
    }

    @Test
    void aClientCertificateIsWantedForChangesOrForEverything() {
        var authority = new CertificateAuthority("patroni");
        Credentials own = authority.server("member", List.of("127.0.0.1"));
        Credentials siaga = authority.client("CN=siaga");
        PatroniMember bare = secured(authority, Optional.empty());
        PatroniMember shown = secured(authority, Optional.of(new ClientCertificate(siaga.certificate(), siaga.key())));
        try {
            standby.secure(own, authority.certificatePem(), "optional");
            until("TLS", () -> client.status(bare).asOptional().isPresent());
            var refused = assertInstanceOf(Refused.class, client.tryChange(bare, Set.of(), Optional::empty));
            assertEquals(403, refused.status());
            assertTrue(refused.message().contains("certificate"), refused.message());
            assertInstanceOf(Answered.class, client.tryChange(shown, Set.of(), Optional::empty));

            standby.secure(own, authority.certificatePem(), "required");
            until("no answer", () -> client.status(bare).asOptional().isEmpty());
            var unreachable = assertInstanceOf(Unreachable.class, client.status(bare));
            assertTrue(unreachable.reason().contains("handshake_failure"), unreachable.reason());
            assertInstanceOf(Answered.class, client.status(shown));
            assertInstanceOf(Answered.class, client.tryChange(shown, Set.of(), Optional::empty));
        } finally {
            standby.unsecure();
        }
    }

    private static PatroniMember secured(CertificateAuthority authority, Optional<ClientCertificate> shown) {
        var tls = new Tls(authority.certificatePem(), shown);
        return standby.at("https", new PatroniAccess(Optional.empty(), Optional.of(tls)));
    }

    /** Where a timeline ended, by the primary's history, which comes a loop after its promotion. */
    private Lsn endOf(long timeline) {
        return Patience.untilFound(
                        "the end of timeline " + timeline,
                        PATIENCE,
                        () -> client.history(primary.open()).asOptional().stream()
                                .flatMap(List::stream)
                                .filter(line -> line.timeline() == timeline)
                                .findFirst(),
                        () -> "")
                .end();
    }

    /** More than wal_keep_size, with checkpoints that give back what nobody holds. */
    private void writeLog() throws Exception {
        for (int segment = 0; segment < 6; segment++) {
            primary.execute("SELECT pg_logical_emit_message(false, 'siaga', repeat('x', 1000000))");
            primary.execute("SELECT pg_switch_wal()");
        }
        primary.execute("CHECKPOINT");
        Lsn end = status(primary).orElseThrow().location().orElseThrow();
        until(
                "the log",
                () -> status(standby)
                                .flatMap(MemberStatus::replayed)
                                .orElseThrow()
                                .compareTo(end)
                        >= 0);
        standby.execute("CHECKPOINT");
    }

    /** The position from which on a slot holds the log. */
    private static Optional<Lsn> slot(RealPatroni member, String name) throws Exception {
        return member.ask("SELECT (restart_lsn - '0/0')::bigint FROM pg_replication_slots WHERE slot_name = '%s'"
                        .formatted(name))
                .map(Long::valueOf)
                .map(Lsn::new);
    }

    private static byte[] bytes(JsonNode document) {
        return document.toString().getBytes(StandardCharsets.UTF_8);
    }
}
