package dev.siaga.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.docs.Page.Block;
import java.nio.file.Path;
import java.util.List;

/**
 * A reader gives the quorum another authority, as docs/quorum.md says, and is interrupted once. The primary must write all the time.
 *
 * @param database how psql reaches the primary
 * @param member the address of a member of the quorum
 */
record AuthorityChange(Reader reader, String database, String member) {
    private static final List<Block> STEPS =
            Page.read(Path.of("docs/quorum.md")).section("Change the CA");

    void play() throws Exception {
        reader.follow(STEPS.subList(0, 1));
        refused("new-authority.crt new-authority.key jakarta bandung", "name every city");
        refused("new-authority.crt authority.key jakarta bandung surabaya", "isn't the key of");
        keepRoot("old");
        refused("old.crt old.key jakarta bandung surabaya", "is no authority");
        assertEquals(0, asRoot("old"));
        String epochs = epochs();

        // The lab's kubelets bring a changed Secret at once. An operator looks every 30 s.
        reader.typed("export SETTLE=40");
        reader.typed("""
                psql '%1$s' -c 'CREATE TABLE meanwhile ()'
                while sleep 1; do psql '%1$s' -c 'INSERT INTO meanwhile DEFAULT VALUES'; done >writes 2>&1 &
                writer=$!""".formatted(database));
        String script = STEPS.get(1).text().strip();
        // Without a reader of its output it ends, just when one member has certificates of the new authority.
        String broken = reader.told(script + " | sed /deleted/q\n").text();
        assertTrue(broken.contains("2 of 4") && !broken.contains("3 of 4"), broken);
        reader.typed(script);
        reader.follow(STEPS.subList(2, STEPS.size()));
        // Longer than a permit from before the last restart lasts.
        reader.typed("sleep 20; kill $writer");

        assertEquals("INSERT 0 1", reader.typed("sort -u writes").strip());
        assertEquals(epochs, epochs());
        assertNotEquals(0, asRoot("old"), "a certificate of the old authority is let in");
        keepRoot("new");
        assertEquals(0, asRoot("new"));
    }

    private void refused(String arguments, String why) throws Exception {
        Shell.Said said = reader.told("config/quorum/change-authority.sh " + arguments + "\n");
        assertTrue(said.code() != 0 && said.text().contains(why) && !said.text().contains("1 of 4"), said.text());
    }

    private String epochs() throws Exception {
        String epochs = reader.typed("""
                for city in jakarta bandung surabaya; do
                  kubectl --context $city -n orders get failoverpolicy orders -o jsonpath='{.status.epoch} '
                done""").strip();
        assertTrue(epochs.matches("\\d+ \\d+ \\d+"), epochs);
        return epochs;
    }

    private void keepRoot(String name) throws Exception {
        reader.typed("""
                for part in crt key; do
                  kubectl --context jakarta -n siaga-system get secret siaga-quorum-root \\
                    -o "jsonpath={.data.tls\\.$part}" | base64 -d >%s.$part
                done""".formatted(name));
    }

    /** Whom the member believes is asked, not who it is. */
    private int asRoot(String name) throws Exception {
        return reader.told(
                        "etcdctl --endpoints=https://%s:2379 --insecure-skip-tls-verify --cert=%2$s.crt --key=%2$s.key get /mark\n"
                                .formatted(member, name))
                .code();
    }
}
