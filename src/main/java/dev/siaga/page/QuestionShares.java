package dev.siaga.page;

import dev.siaga.rules.page.Allowance;
import java.time.Duration;
import java.time.Instant;

/**
 * How often the API server is asked, and for whom: whoever brings tokens that nobody knows uses up their own share, and no user's.
 */
final class QuestionShares {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Allowance behind = new Allowance(5, SECOND);
    private final Allowance connected = new Allowance(20, SECOND);
    private final Allowance tokens = new Allowance(100, SECOND);
    /** One view asks for every namespace with an estate, and the answers hold for a minute. */
    private final Allowance users = new Allowance(1200, Verdicts.FRESH);

    /** Whose token is this? */
    boolean token(Source.Address from, Instant now) {
        return behind.take(from.behind(), now) && connected.take(from.connected(), now) && tokens.take("", now);
    }

    /** What may this user do? */
    boolean user(String name, Instant now) {
        return users.take(name, now);
    }
}
