package dev.siaga.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.Command;
import dev.siaga.lab.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code guard-rewind.sh} between real databases, called as Patroni calls pg_rewind. */
class GuardRewindIT {
    /** The member was cloned from the source, and has written a row of its own since the source's promotion. */
    private static final String GIVEN = """
            set -eu
            bin=$0
            home=$(mktemp -d)
            trap 'kill -9 $(head -qn 1 "$home"/*/postmaster.pid 2>/dev/null) 2>/dev/null || true; rm -rf "$home"' EXIT
            install -m 0755 config/guards/*.sh config/guards/*.py "$home"
            chown postgres "$home"
            cd "$home"
            as='setpriv --reuid=postgres --regid=postgres --clear-groups'
            made() { $as env $2 "$bin/initdb" -N -k -A trust -D "$1" >/dev/null; echo 'wal_keep_size = 64MB' >>"$1/postgresql.conf"; }
            start() { $as "$bin/pg_ctl" -D "$1" -w -l "$home/log" -o "-c listen_addresses= -c fsync=off -k $home" start >/dev/null; }
            stop() { $as "$bin/pg_ctl" -D "$1" -w stop >/dev/null; }
            sql() { $as "$bin/psql" -h "$home" -qAtc "$1"; }
            forked() {
              made source "$1"; start source; sql 'create table orders (id int, what text)'; stop source; cp -a source member
              start member; sql 'create table own as select 1'; [ -z "${writes:-}" ] || eval "$writes"; stop member
              touch source/standby.signal; start source; sql 'select pg_promote()' >/dev/null; sql checkpoint
            }
            copied() { python3 -c 'import glob, json, sys; copy = json.load(open(glob.glob("*/*/copy.json")[0])); print(*map(copy.get, sys.argv[1:]))' "$@"; }
            allow() { echo "{\\"siaga_rewind\\": \\"$(sed -n 's/.*siaga_rewind=//p' said | head -n 1)\\"}" >member/patroni.dynamic.json; }
            rewind() {
              $as ./guard-rewind.sh -D "$home/member" --source-server "host=$home dbname=postgres" >said 2>&1 && echo succeeds || echo fails
              grep -oE 'no rewind|rewind waits|is kept|Done' said || true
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
        assertEquals(List.of("t", "succeeds", "is kept", "Done"), run("""
                forked "LD_PRELOAD=$(ls /usr/lib/*/faketime/libfaketimeMT.so.1) FAKETIME=+20y"
                sql 'select system_identifier < 0 from pg_control_system()'
                rewind
                """));
    }

    @Test
    void the_guards_are_announced_once_however_often_patroni_asks_for_help() {
        assertEquals(List.of("announce"), run("""
                echo 'import sys; print(sys.argv[1], file=open("calls", "a"))' >keep-wal.py
                touch -d '1 minute ago' keep-wal.py
                for _ in 1 2 3; do TMPDIR=$home ./guard-rewind.sh --help >/dev/null; done
                until [ -s calls ]; do sleep 0.1; done
                sleep 1; cat calls
                """));
    }

    @Test
    void a_rewind_that_fails_for_another_cause_is_told_as_failed() {
        assertEquals(List.of("fails"), run("forked ''; rm member/pg_wal/0*; rewind"));
    }

    @Test
    void a_guard_that_fails_costs_no_data() {
        assertEquals(List.of("succeeds", "no rewind", "succeeds", "no rewind", "1"), run("""
        forked ''
        cp member/PG_VERSION version; echo 99 >member/PG_VERSION; rewind; cat version >member/PG_VERSION
        echo 'raise OSError()' >keep-wal.py; rewind
        stop source; start member; sql 'table own'
        """));
    }

    @Test
    void it_takes_pg_rewind_from_where_the_database_ran_last() {
        assertEquals(List.of("succeeds", "Done"), run("""
        forked ''; mkdir other; printf '#!/bin/sh\\necho Done >&2; exec %s/pg_rewind --version' "$bin" >other/pg_rewind; chmod +x other/pg_rewind
        ln -s "$bin/pg_controldata" "$bin/psql" other
        sed -i "s|$bin|$home/other|" member/postmaster.opts; : >keep-wal.py
        rewind | uniq; stop source; start member; sql 'table own' >/dev/null
        """));
    }

    @Test
    void it_never_rewinds_without_the_program_that_keeps_the_copy() {
        assertEquals(List.of("succeeds", "no rewind", "1"), run("""
                forked ''; rm *.py; rewind; stop source; start member; sql 'table own'
                """));
    }

    /** There is no backup and no archive, and the rewind has overwritten the member. */
    @ParameterizedTest
    @ValueSource(strings = {"", "touch member/standby.signal; start member; stop member"})
    void the_recipe_of_the_manual_reads_the_lost_rows_from_the_copy_alone(String asStandby) throws IOException {
        String page = Files.readString(Path.of("docs/discard.md"));
        int begin = page.indexOf("mkdir -m 0700");

        assertEquals(List.of("succeeds", "is kept", "Done", "1", "7|lost"), run("""
        writes="sql \\"insert into orders values (7, 'lost')\\""
        forked ''; stop source; %s
        start source; rewind; stop source
        cat >recipe <<'RECIPE'
        %sRECIPE
        kept=$(echo "$home"/siaga-kept-wal/*)
        $as env PATH="$bin:$PATH" KEPT="$kept" BACKUP="$kept" ARCHIVE=/nonexistent TIMELINE=1 WORK="$home/work" sh -e recipe >recipe.log
        $as "$bin/psql" -h "$home/work" -qAt -c 'table own' -c 'table orders'
        """.formatted(
                        asStandby, page.substring(begin, page.indexOf("```", begin)))));
    }

    /** Patroni recovers a crashed primary with archive_mode on, whether it has an archive or not. */
    @ParameterizedTest
    @CsvSource({"off, 2", "on, 4"})
    void wal_that_waits_for_the_archive_is_kept_only_if_there_is_an_archive(String archiveMode, String segments) {
        assertEquals(List.of(segments), run("""
        made source ''; echo "wal_keep_size = 1GB" >>source/postgresql.conf; start source; sql 'create table orders (id int)'
        for segment in 1 2 3; do sql 'insert into orders values (0); select pg_switch_wal()' >/dev/null; done
        stop source; cp -a source member; start member; sql 'insert into orders values (1)'; stop member
        touch source/standby.signal; start source; sql 'select pg_promote()' >/dev/null; sql checkpoint
        echo 'archive_mode = %s' >>member/postgresql.conf
        for segment in 1 2; do $as touch member/pg_wal/archive_status/00000001000000000000000$segment.ready; done
        rewind >/dev/null; ls siaga-kept-wal/* | grep -cE '^[0-9A-F]{24}$'
        """.formatted(archiveMode)));
    }

    @Test
    void with_room_for_the_wal_only_the_rewind_waits_because_no_row_could_be_read() {
        assertEquals(List.of("1", "True", "0", "succeeds", "is kept", "rewind waits", "is kept", "Done"), run("""
        forked ''; truncate -s 500M member/base/large; mkdir small; mount -t tmpfs -o size=1000m,uid=postgres tmpfs small
        export SIAGA_KEPT_WAL="$home/small"; rewind >result &
        until grep -qs siaga_rewind= said; do sleep 0.2; done
        grep -c "rows can't be read" said; copied allRows
        allow
        wait; ls small/* | grep -c wanted || true; umount -l small; uniq result
        """));
    }

    @Test
    void the_rows_of_a_transaction_that_began_before_the_kept_wal_are_a_lower_bound() {
        assertEquals(List.of("1 False"), run("""
        made source ''; echo 'max_prepared_transactions = 1' >>source/postgresql.conf; start source
        sql 'create table orders (id int)'; sql "begin; insert into orders values (1); prepare transaction 'long'"
        for segment in 1 2 3; do sql 'insert into orders values (0); select pg_switch_wal()' >/dev/null; done
        stop source; cp -a source member; start member; sql "commit prepared 'long'"; stop member
        touch source/standby.signal; start source; sql 'select pg_promote()' >/dev/null; sql checkpoint
        rewind >/dev/null; copied transactions allRows
        """));
    }

    @Test
    void a_list_that_does_not_reach_the_end_of_the_wal_says_so() {
        assertEquals(List.of("0 301", "3 True", "3 True", "3 True"), run("""
        writes="seq 300 | sed 's/.*/insert into orders values (&, repeat(md5(1::text), 9));/' | $as $bin/psql -qh $home"
        forked ''; fork=$(cut -f 2 source/pg_wal/00000002.history)
        list() {
          PATH=$bin:$PATH python3 lost-transactions.py member/pg_wal "1:$fork" "$@" >list 2>/dev/null && status=0 || status=$?
          python3 -c 'import json; count = len(json.load(open("list"))); print('$status', count < 301 or count)'
        }
        list; list --seconds 0
        head -c 64 /dev/urandom | dd of=member/pg_wal/000000010000000000000001 bs=1 seek=$((0x${fork#*/} % 0x1000000 / 8192 * 8192 + 5 * 8192)) conv=notrunc 2>/dev/null
        list
        truncate -s 0 member/pg_wal/000000010000000000000001; truncate -s 16M member/pg_wal/000000010000000000000001
        list
        """));
    }

    @Test
    void the_kept_wal_lists_what_was_committed_by_table_and_kind_of_change() {
        assertEquals(List.of("succeeds", "is kept", "Done", "3 0 0", "0 2 1", "2 0 0", "1 0 0", "100 0 0"), run("""
        writes="sql 'insert into orders select generate_series(1, 3)'
          sql 'update orders set what = 1 where id < 3; delete from orders where id = 3'
          sql 'begin; insert into orders values (4); rollback'
          sql 'begin; insert into orders values (5); savepoint a; insert into orders values (6); savepoint b; insert into orders values (7); rollback to b; commit'
          sql 'insert into orders select 8, string_agg(md5(n::text), null) from generate_series(1, 999) n'
          seq 100 | sql 'copy orders (id) from stdin'"
        forked ''; rewind
        gunzip -c siaga-kept-wal/*/transactions.json.gz | python3 -c 'if True:
          import json, sys
          for table in (table for one in json.load(sys.stdin) for table in one["tables"]):
            if table["name"] == "postgres.public.orders": print(table["inserted"], table["updated"], table["deleted"])'
        """));
    }

    @Test
    void without_room_for_the_copy_the_rewind_waits_until_it_is_allowed() {
        assertEquals(List.of("1", "succeeds", "rewind waits", "Done"), run("""
        forked ''; mkdir small; mount -t tmpfs -o size=100m,uid=postgres tmpfs small
        export SIAGA_KEPT_WAL="$home/small"; rewind >result &
        until grep -qs siaga_rewind= said; do sleep 0.2; done
        grep -c 'no room' said; ls small
        allow; wait; umount -l small; uniq result
        """));
    }

    @Test
    void in_a_pause_the_rewind_waits_until_it_is_allowed_and_then_makes_its_copy() {
        assertEquals(List.of("0", "succeeds", "rewind waits", "is kept", "Done"), run("""
                forked ''; echo '{"siaga_paused": true}' >member/patroni.dynamic.json; rewind >result &
                until grep -qs siaga_rewind= said; do sleep 0.2; done
                echo '{}' >member/patroni.dynamic.json; sleep 5; grep -cE 'is kept|Done' said || true
                allow; wait; uniq result
                """));
    }

    @Test
    void a_list_that_is_too_long_for_a_config_map_is_cut_between_two_transactions() {
        assertEquals(List.of("True True"), run("""
        python3 -c 'if True:
          import gzip, json, os, pathlib, runpy
          file = pathlib.Path("list.gz")
          file.write_bytes(gzip.compress(b"[\\n" + b",\\n".join(json.dumps({"xid": os.urandom(50).hex()}).encode() for _ in range(30000)) + b"\\n]"))
          packed = runpy.run_path("keep-wal.py")["beginning"](file)
          print(len(packed) < 900000, 1000 < len(json.loads(gzip.decompress(packed))) < 30000)'
        """));
    }

    @Test
    void a_copy_is_removed_when_it_has_expired() {
        assertEquals(List.of("1", "0"), run("""
        forked ''; rewind >/dev/null; cp -a siaga-kept-wal copies; ls copies | wc -l
        SIAGA_KEPT_WAL=copies faketime -f +8d python3 keep-wal.py maintain; ls copies | wc -l
        """));
    }

    @Test
    void patroni_finds_that_it_can_rewind() {
        assertEquals(List.of("pg_rewind"), run("./guard-rewind.sh --help >said; head -c 9 said"));
    }

    private static List<String> run(String then) {
        return Command.run(List.of(
                        "sh", "-c", GIVEN + then, Tools.installed().postgres().toString()))
                .lines()
                .toList();
    }
}
