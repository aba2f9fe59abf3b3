package dev.siaga.adapter.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.etcd.EtcdCalls.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For how long a token is kept that was given at revision 90. */
class TokenTest {
    private static final Optional<String> TOKEN = Optional.of("abc.120");

    private Login login;

    @BeforeEach
    void logIn(@TempDir Path folder) throws IOException {
        login = new Login(Optional.of("jakarta"), Optional.of(Files.writeString(folder.resolve("password"), "secret")));
        login.renew(
                Optional.empty(),
                "who asks?",
                System.nanoTime() + Duration.ofSeconds(5).toNanos(),
                _ -> new Outcome.Done<>(TOKEN.orElseThrow(), at(90)));
    }

    @Test
    void a_quorum_that_began_anew_is_not_shown_it_again() {
        login.answered(TOKEN, at(2));

        assertEquals(Optional.empty(), login.token());
    }

    /** An answer that names no revision has 0. */
    @ParameterizedTest
    @ValueSource(longs = {0, 90, 91})
    void a_quorum_that_goes_on_is(long revision) {
        login.answered(TOKEN, at(revision));

        assertEquals(TOKEN, login.token());
    }

    @Test
    void the_answer_to_a_request_from_before_the_login_says_nothing_of_it() {
        login.answered(Optional.empty(), at(89));
        login.answered(Optional.of("earlier.7"), at(89));

        assertEquals(TOKEN, login.token());
    }

    private static Revision at(long number) {
        return new Revision("quorum", number);
    }
}
