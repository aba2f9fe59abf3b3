package dev.siaga.install;

import static dev.siaga.adapter.etcd.Answers.settled;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.QuorumAnswer.Unavailable;
import dev.siaga.adapter.etcd.QuorumSettings;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateKey;
import dev.siaga.lab.City;
import dev.siaga.lab.Command;
import io.quarkus.tls.TlsConfigurationRegistry;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** Before each test, every city has its role, a client, a session and a beacon at the {@link ShippedQuorum}. */
abstract class CitiesAtShippedQuorum {
    /** Also for one call that needs a login: on a busy machine, etcd takes seconds to check a password. */
    static final Duration SOON = Duration.ofSeconds(90);

    static final Duration WITHIN = Duration.ofSeconds(5);
    /** Nobody renews a session here, so it must outlast each test on the slowest machine. */
    static final Duration SESSION = Duration.ofHours(1);

    static final EstateKey ESTATE = new EstateKey("orders", "orders");

    @Inject
    QuorumSettings settings;

    @Inject
    TlsConfigurationRegistry tls;

    private static boolean rolesGiven;

    final Map<City, EtcdClient> operators = new HashMap<>();
    final Map<City, Long> sessions = new HashMap<>();

    @BeforeEach
    void eachCityHasASession() {
        for (City city : City.ALL) {
            password(city, city + "-secret");
            operators.put(city, operator(city));
        }
        if (!rolesGiven) {
            giveRoles();
            rolesGiven = true;
        }
        for (City city : City.ALL) {
            sessions.put(
                    city,
                    settled(SOON, () -> operators.get(city).grant(SESSION, WITHIN))
                            .lease());
            writesInTheEnd(city, beacon(city, city));
        }
    }

    void writesInTheEnd(City city, Operation operation) {
        await().pollDelay(Duration.ZERO).atMost(SOON).until(() -> wrote(city, operation));
    }

    /** For a test that changed a password: the next one sets the usual ones again. */
    static void rolesAreStale() {
        rolesGiven = false;
    }

    /** Twice gives the same as once. */
    void giveRoles() {
        await("the quorum has a leader")
                .atMost(Duration.ofSeconds(60))
                .until(() -> ShippedQuorum.running()
                                .etcd(City.JAKARTA, "siaga-quorum-root", Map.of(), "etcdctl", "endpoint", "health")
                                .exitCode()
                        == 0);
        Command.Outcome given = ShippedQuorum.running()
                .script(
                        "roles/roles.sh",
                        Map.of(
                                "CITIES", "jakarta bandung surabaya",
                                "ESTATES", ESTATE.toString(),
                                "USERS", file("users")));
        assertEquals(0, given.exitCode(), given.output());
    }

    boolean wrote(City city, Operation operation) {
        return operators.get(city).applied(Txn.always(operation), WITHIN);
    }

    String refusal(City city, Operation operation) {
        return reason(operators.get(city).txn(Txn.always(operation), WITHIN));
    }

    static String reason(QuorumAnswer<?> answer) {
        return assertInstanceOf(Unavailable.class, answer).reason();
    }

    Operation.Put beacon(City writer, City city) {
        return new Operation.Put(ESTATE.beaconKey(city.name()), "{}", sessions.get(writer));
    }

    static void password(City city, String text) {
        ShippedQuorum.running().write(Path.of("users", city.name()), text + "\n");
    }

    static String file(String name) {
        return ShippedQuorum.running().file(name).toString();
    }

    EtcdClient operator(City city) {
        return operator(city, "quorum-" + city);
    }

    EtcdClient operator(City city, String certificate) {
        return new EtcdClient(ShippedQuorum.running().settings(settings, city, certificate), tls);
    }
}
