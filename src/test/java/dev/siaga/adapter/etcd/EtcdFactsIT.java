package dev.siaga.adapter.etcd;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.etcd.EtcdCalls.Outcome;
import dev.siaga.adapter.etcd.RealQuorum.Said;
import dev.siaga.adapter.wire.Fields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What Siaga takes for granted of etcd, seen on a real quorum. {@code make facts} runs it against each version that is supported. */
@Tag("slow")
class EtcdFactsIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String MEGABYTE = "x".repeat(1_000_000);
    private static final Pattern REMEDY =
            Pattern.compile("## When the space is used up\n.*?\n```\n(.*?)\n```", Pattern.DOTALL);

    private static RealQuorum quorum;

    @BeforeAll
    static void start() {
        quorum = new RealQuorum();
    }

    @AfterAll
    static void stop() {
        quorum.close();
    }

    @Test
    void aLeaseCountsWholeSecondsAndIsNoShorterThanItWasAskedToBe() {
        Grant grant = grant(Duration.ofMillis(8_500));

        assertEquals(Duration.ofSeconds(9), grant.ttl());
        assertEquals(new LeaseState.Alive(Duration.ofSeconds(9)), keptAlive(grant.lease()));
    }

    @Test
    void aLeaseThatIsGoneIsKeptAliveWithoutATimeAndNothingIsWrittenUnderIt() {
        Grant grant = grant(Duration.ofSeconds(60));
        assertEquals(EtcdCalls.OK, revoke(grant).status());

        assertEquals(new LeaseState.Gone(), keptAlive(grant.lease()));
        assertEquals(
                new Outcome.Refused<>("etcdserver: requested lease not found"),
                revoke(grant).refusal());
        Said refused = quorum.txn(Txn.always(
                new Operation.Put("/whole/first", "1", 0), new Operation.Put("/whole/second", "2", grant.lease())));
        assertEquals(new Outcome.Refused<>("etcdserver: requested lease not found"), refused.refusal());
        assertEquals(Optional.empty(), value("/whole/first"));
    }

    @Test
    void aTransactionTakes128Operations() {
        assertEquals(EtcdCalls.OK, quorum.txn(puts(128)).status());

        assertInstanceOf(Outcome.Refused.class, quorum.txn(puts(129)).refusal());
    }

    @Test
    void a_transaction_takes_a_hundred_others_and_each_goes_by_its_own_conditions() {
        Operation[] steps = IntStream.range(0, 100)
                .mapToObj(i -> new Operation.Step(Txn.when(
                                i == 1 ? new Compare.ModifiedAt("/step/" + i, 7) : Compare.absent("/step/" + i),
                                Compare.absent("/epoch/" + i))
                        .then(
                                new Operation.Put("/step/" + i, "taken", 0),
                                new Operation.Put("/epoch/" + i, "taken", 0),
                                new Operation.Put("/beacon/" + i, "taken", 0))
                        .otherwise(new Operation.Put("/beacon/" + i, "refused", 0))))
                .toArray(Operation[]::new);

        Said said = quorum.txn(Txn.always(steps));

        assertEquals(EtcdCalls.OK, said.status(), said::toString);
        assertEquals(Optional.of("taken"), value("/beacon/0"));
        assertEquals(Optional.of("refused"), value("/beacon/1"));
        assertEquals(Optional.empty(), value("/step/1"));
        assertEquals(Optional.of("taken"), value("/step/99"));
    }

    @Test
    void a_step_writes_at_the_revision_of_the_whole_answer_and_one_that_is_refused_can_tell_what_is_there() {
        var first = Txn.when(Compare.absent("/told/epoch"))
                .then(new Operation.Put("/told/epoch", "first", 0))
                .otherwise(new Operation.Put("/told/beacon", "refused", 0), new Operation.Get("/told/epoch"));
        var both = Txn.always(new Operation.Step(first), new Operation.Step(puts(1)));
        long at = Decoding.revision(quorum.txn(both).fields()).number();

        var again = Decoding.txn(quorum.txn(both).fields()).results().getFirst();

        var there = new OperationResult.Found(List.of(new KeyValue("/told/epoch", "first", at, at, 1, 0)));
        assertEquals(
                new OperationResult.Taken(new TxnResult(false, List.of(new OperationResult.Stored(), there))), again);
    }

    @Test
    void of_the_keys_that_changed_it_also_says_how_many_there_are_in_all() {
        quorum.txn(Txn.always(new Operation.Put("/count/1", "1", 0), new Operation.Put("/count/2", "1", 0)));
        Said last = quorum.txn(Txn.always(new Operation.Put("/count/2", "2", 0)));
        long revision = Decoding.revision(last.fields()).number();

        Changes changes = Decoding.changes(
                quorum.post(
                                0,
                                "kv",
                                "txn",
                                Encoding.changed(
                                        List.of(
                                                new KeyRange("/count/1", "/count/1"),
                                                new KeyRange("/count/2", "/count/3")),
                                        revision))
                        .fields(),
                2);

        assertEquals(
                List.of("/count/2"),
                changes.changed().stream().map(KeyValue::key).toList());
        assertEquals(2, changes.inAll());
    }

    @Test
    void aNewLeaderNeverShortensALease() {
        Grant grant = grant(Duration.ofSeconds(20));
        await().pollDelay(Duration.ofSeconds(3)).atMost(PATIENCE).until(() -> true);
        long before = left(grant);

        moveLeader();

        assertTrue(left(grant) >= before, () -> before + " s were left, and now " + left(grant));
        assertTrue(before < 20);
    }

    @Test
    void aMemberTellsItsVersionAndHowMuchSpaceItHas() {
        MemberStatus status = status(1);

        assertTrue(quorum.shell("etcdctl version").contains("etcdctl version: " + status.version()), status::toString);
        assertTrue(status.size() > 0 && status.inUse() > 0, status::toString);
        boolean tells = !status.version().startsWith("3.5.");
        assertEquals(tells, status.quota().isPresent());
        assertTrue(!tells || status.quota().getAsLong() == RealQuorum.SPACE, status::toString);
    }

    @Test
    void withoutSpaceReadsAndKeepAlivesGoOnAndWritesReturnByWhatTheManualSays() throws IOException {
        Grant grant = grant(Duration.ofSeconds(60));
        Said last = quorum.txn(Txn.always(new Operation.Put("/filler", MEGABYTE, 0)));
        for (int more = 0; more < 40 && last.status() == EtcdCalls.OK; more++) {
            last = quorum.txn(Txn.always(new Operation.Put("/filler", MEGABYTE, 0)));
        }

        assertNoSpace(last);
        await("the alarm in all members")
                .atMost(PATIENCE)
                .until(() -> IntStream.range(0, RealQuorum.SIZE)
                        .allMatch(
                                member -> status(member).alarms().stream().anyMatch(said -> said.contains("NOSPACE"))));
        assertNoSpace(quorum.txn(Txn.always(new Operation.Put("/small", "1", 0))));
        assertNoSpace(quorum.post(0, "lease", "grant", Encoding.grant(Duration.ofSeconds(9))));
        assertInstanceOf(LeaseState.Alive.class, keptAlive(grant.lease()));
        assertTrue(value("/filler").isPresent());
        assertEquals(
                EtcdCalls.OK,
                quorum.txn(Txn.always(new Operation.Delete("/none"))).status());

        var remedy = REMEDY.matcher(Files.readString(Path.of("docs/quorum.md")));
        assertTrue(remedy.find());
        quorum.shell(remedy.group(1));

        assertEquals(
                EtcdCalls.OK,
                quorum.txn(Txn.always(new Operation.Put("/small", "1", 0))).status());
    }

    /** In a stream, whose errors have another shape than all others. */
    @Test
    void whoeverMayNotWriteAKeyMayNotKeepItsLeaseAliveEither() {
        Grant jakartas = grant(Duration.ofSeconds(60));
        quorum.txn(Txn.always(new Operation.Put("/jakarta", "1", jakartas.lease())));
        quorum.shell("""
                etcdctl user add root:secret && etcdctl user grant-role root root
                etcdctl role add bandung && etcdctl role grant-permission bandung readwrite /bandung
                etcdctl user add bandung:secret && etcdctl user grant-role bandung bandung
                etcdctl auth enable""");
        try {
            assertEquals(
                    new Outcome.Refused<>("etcdserver: user name is empty"),
                    keepAlive(jakartas, "").refusal());
            String bandung = Decoding.token(quorum.post(0, "auth", "authenticate", Encoding.login("bandung", "secret"))
                    .fields());

            assertEquals(
                    new Outcome.Refused<>("etcdserver: permission denied"),
                    keepAlive(jakartas, bandung).refusal());
        } finally {
            quorum.shell("etcdctl --user=root:secret auth disable");
        }
    }

    private static void assertNoSpace(Said said) {
        assertEquals(429, said.status());
        assertEquals(new Outcome.Refused<>("etcdserver: mvcc: database space exceeded"), said.refusal());
        assertEquals(8, said.fields().number("code").orElseThrow());
    }

    private static Txn puts(int count) {
        return Txn.always(IntStream.range(0, count)
                .mapToObj(number -> new Operation.Put("/many/" + number, "", 0))
                .toArray(Operation[]::new));
    }

    private static Grant grant(Duration ttl) {
        return Decoding.grant(
                quorum.post(0, "lease", "grant", Encoding.grant(ttl)).fields());
    }

    private static Said revoke(Grant grant) {
        return quorum.post(0, "lease", "revoke", Encoding.lease(grant.lease()));
    }

    private static Said keepAlive(Grant grant, String token) {
        return quorum.post(1, "lease", "keepalive", Encoding.lease(grant.lease()), token);
    }

    private static LeaseState keptAlive(long lease) {
        return Decoding.leaseState(Decoding.unwrapStream(
                quorum.post(1, "lease", "keepalive", Encoding.lease(lease)).fields()));
    }

    private static void moveLeader() {
        String leader = says(0).text("leader").orElseThrow();
        int there = IntStream.range(0, RealQuorum.SIZE)
                .filter(member -> id(member).equals(leader))
                .findFirst()
                .orElseThrow();
        ObjectNode request = Encoding.nothing().put("targetID", id((there + 1) % RealQuorum.SIZE));
        assertEquals(
                EtcdCalls.OK,
                quorum.post(there, "maintenance", "transfer-leadership", request)
                        .status());
    }

    private static Fields says(int member) {
        return quorum.post(member, "maintenance", "status", Encoding.nothing()).fields();
    }

    private static String id(int member) {
        return says(member).object("header").orElseThrow().text("member_id").orElseThrow();
    }

    private static long left(Grant grant) {
        ObjectNode request = Encoding.lease(grant.lease());
        return quorum.post(0, "lease", "timetolive", request)
                .fields()
                .number("TTL")
                .orElseThrow();
    }

    private static MemberStatus status(int member) {
        return Decoding.memberStatus(says(member));
    }

    private static Optional<String> value(String key) {
        return Decoding.single(quorum.post(0, "kv", "range", Encoding.key(key)).fields())
                .map(KeyValue::value);
    }
}
