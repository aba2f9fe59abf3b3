package dev.siaga.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.Command;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code guard-rewind.sh} of the samples between real databases, called as Patroni calls pg_rewind. */
class GuardRewindIT {
    /** The member was cloned from the source, and has written a row of its own since the source's promotion. */
    private static final String GIVEN = """
            set -eu
            bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
            home=$(mktemp -d)
            trap 'kill -9 $(head -qn 1 "$home"/*/postmaster.pid 2>/dev/null) 2>/dev/null || true; rm -rf "$home"' EXIT
            install -m 0755 config/samples/complete/base/database/guard-rewind.sh "$home"
            chown postgres "$home"
            cd "$home"
            as='setpriv --reuid=postgres --regid=postgres --clear-groups'
            made() { $as env $2 "$bin/initdb" -N -k -A trust -D "$1" >/dev/null; echo 'wal_keep_size = 64MB' >>"$1/postgresql.conf"; }
            start() { $as "$bin/pg_ctl" -D "$1" -w -l "$home/log" -o "-c listen_addresses= -c fsync=off -k $home" start >/dev/null; }
            stop() { $as "$bin/pg_ctl" -D "$1" -w stop >/dev/null; }
            sql() { $as "$bin/psql" -h "$home" -qAtc "$1"; }
            forked() {
              made source "$1"; cp -a source member
              start member; sql 'create table own as select 1'; stop member
              touch source/standby.signal; start source; sql 'select pg_promote()' >/dev/null; sql checkpoint
            }
            rewind() {
              $as ./guard-rewind.sh -D "$home/member" --source-server "host=$home dbname=postgres" >said 2>&1 && echo succeeds || echo fails
              grep -oE 'no rewind|NOT GUARDED|Done' said || true
            }
            """;

    @Test
    void a_member_keeps_its_data_when_the_source_is_another_database() {
        assertEquals(List.of("succeeds", "no rewind", "1"), run("""
                forked ''; stop source
                made empty ''; start empty
                rewind
                stop empty; start member; sql 'table own'
                """));
    }

    @Test
    void it_is_rewound_from_its_own_database_also_if_that_was_made_after_2038() {
        assertEquals(List.of("t", "succeeds", "Done"), run("""
                forked "LD_PRELOAD=$(ls /usr/lib/*/faketime/libfaketimeMT.so.1) FAKETIME=+20y"
                sql 'select system_identifier < 0 from pg_control_system()'
                rewind
                """));
    }

    @Test
    void a_rewind_that_fails_for_another_cause_is_told_as_failed() {
        assertEquals(List.of("fails", "fails", "NOT GUARDED"), run("""
                forked ''; rm member/pg_wal/0*
                rewind
                stop source
                rewind
                """));
    }

    @Test
    void patroni_finds_that_it_can_rewind() {
        assertEquals(List.of("pg_rewind"), run("./guard-rewind.sh --help >said; head -c 9 said"));
    }

    private static List<String> run(String then) {
        return Command.run(List.of("sh", "-c", GIVEN + then)).lines().toList();
    }
}
