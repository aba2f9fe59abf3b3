package dev.siaga.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.docs.Page.Block;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A reader repairs the quorum's data as docs/quorum.md says, while all cities are up. Afterwards the same city writes again.
 *
 * @param database how psql reaches the primary
 */
record QuorumRecovery(Reader reader, String database) {
    private static final Page QUORUM = Page.read(Path.of("docs/quorum.md"));
    private static final String DATA_LOST = "If the quorum's data is lost";
    private static final String EPOCH =
            "kubectl --context jakarta -n orders get failoverpolicy orders -o jsonpath={.status.epoch}";

    void play() throws Exception {
        // What fails inside one of the page's functions is seen too.
        reader.typed("set -E");
        reader.typed(block("By hand"));
        reader.typed("""
                etcdctl put /mark saved
                q jakarta create job saved --from=cronjob/siaga-quorum-snapshot
                q jakarta wait --for=condition=complete job/saved --timeout=2m
                etcdctl put /mark later""");

        String lost = member("surabaya");
        reader.typed(block("A member whose data is lost").replace("remove ID", "remove " + lost));
        worksWith("later", 0);
        assertNotEquals(lost, member("surabaya"));

        long epoch = epoch();
        reader.typed(block(DATA_LOST) + row("only Jakarta's"));
        epoch = worksWith("later", epoch);

        reader.typed(block(DATA_LOST) + row("none, all cities up"));
        reader.follow(QUORUM.section("Users and roles"));
        reader.typed("q jakarta wait --for=condition=complete job/siaga-quorum-roles --timeout=3m");
        epoch = worksWith("", epoch);

        String saved = found(
                "(quorum-\\w+\\.db)",
                reader.typed("q jakarta exec job/siaga-quorum-shell -- /shell/busybox ls /snapshots"));
        reader.typed(block(DATA_LOST) + block("Backup and restore").replaceAll("quorum-\\w+\\.db", saved));
        worksWith("saved", epoch);
        reader.typed("set +E");
    }

    /** A permit from before lasts some seconds, so writes alone prove nothing: the epoch must be a later one. Answers it. */
    private long worksWith(String mark, long after) throws Exception {
        reader.typed("city=jakarta; shell $city");
        soon("etcdctl endpoint health --cluster");
        assertEquals(mark, soon("etcdctl get /mark --print-value-only").strip());
        soon("test $(%s) -gt %d".formatted(EPOCH, after));
        soon("psql '%s' -c 'INSERT INTO meanwhile DEFAULT VALUES'".formatted(database));
        soon("kubectl siaga doctor -n orders --contexts");
        return epoch();
    }

    private long epoch() throws Exception {
        return Long.parseLong(reader.typed(EPOCH).strip());
    }

    private String soon(String command) throws Exception {
        return reader.follow(List.of(new Block(0, "sh", command + "\n")));
    }

    private String member(String city) throws Exception {
        return found("(?m)^(\\w+), started, " + city, reader.typed("etcdctl member list"));
    }

    private static String block(String heading) {
        return QUORUM.section(heading).getFirst().text();
    }

    /** The commands in a row of the page's table. */
    private static String row(String members) {
        return found("\\| " + members + " \\| `([^`]+)`", QUORUM.text());
    }

    private static String found(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertTrue(found.find(), pattern + " in " + text);
        return found.group(1);
    }
}
