package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.Command;
import dev.siaga.lab.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code rewind.sh} between real databases, started by the launcher as CloudNativePG starts it. */
class RewindIT {
    /** The member and its replica have a row that the promoted source lacks. The member is stopped for a rewind. */
    private static final String GIVEN = """
            set -eu
            bin=$0 fence=$1
            home=$(mktemp -d)
            trap 'exec 2>/dev/null; kill -9 $(cat "$home"/*.pid "$home"/*/launcher.pid; head -qn 1 "$home"/*/pgdata/postmaster.pid) || true; rm -rf "$home"' EXIT
            cp -r "$fence/." "$home/fence"; chmod 755 "$home/fence"; sed -i 's/PATIENCE=30/PATIENCE=2/' "$home/fence/rewind.sh"
            mkdir "$home/source" "$home/member" "$home/replica" "$home/archive"; chown -R postgres "$home"; cd "$home"
            path=$home/fence:/usr/bin:/bin:$bin
            as() { setpriv --reuid=postgres --regid=postgres --clear-groups env PATH="$path" POD_NAME=member "$@"; }
            sql() { as psql -h "$home/$1" -qAtc "$2"; }
            await() { tries=0; until "$@" >/dev/null 2>&1; do sleep 0.2; [ $((tries += 1)) -lt 900 ] || { tail -n 40 ./*.log; exit 1; }; done; }
            is() { [ "$(sql "$1" "$2")" = "$3" ]; }
            start() { as "$bin/pg_ctl" -D "$1/pgdata" -w -l "$1.log" -o "-k $home/$1" start >/dev/null; }
            stop() { as "$bin/pg_ctl" -D "$1/pgdata" -w stop >/dev/null; }
            # What the instance manager does: it starts PostgreSQL by the launcher, and keeps two files as they should be.
            launch() { (exec >>"$1.log" 2>&1; as sh -c 'echo $$ >"$0/launcher.pid"; exec postgres -D "$0/pgdata" -k "$0"' "$home/$1") & }
            follow() { printf "primary_conninfo = '%s'\\nrestore_command = 'cp $home/archive/%%f %%p'\\n" "$2" >"$1/wanted.conf"; configure "$1"; }
            configure() {
              cmp -s "$1/wanted.conf" "$1/pgdata/override.conf" || as cp "$1/wanted.conf" "$1/pgdata/override.conf"
              [ -s "$1/pgdata/custom.conf" ] || as cp custom.conf "$1/pgdata"
            }
            manage() { (exec >/dev/null 2>&1; while sleep 0.5; do configure "$1" || true; done) & echo $! >"manager-$1.pid"; }
            ask_for_rewind() { sql "$1" "COPY (SELECT WHERE false) TO PROGRAM '$home/fence/rewind.sh --stop'" 2>/dev/null || true; await test ! -e "$1/pgdata/postmaster.pid"; }
            nowhere="host=''127.0.0.1'' port=''1''"
            as "$bin/initdb" -N -k -A trust --wal-segsize=1 -D source/pgdata >/dev/null
            printf '%s\\n' "listen_addresses = ''" 'fsync = off' 'wal_keep_size = 16MB' 'shared_buffers = 8MB' 'wal_retrieve_retry_interval = 200ms' \\
              'archive_mode = always' 'archive_command = true' >custom.conf
            printf "include 'custom.conf'\\ninclude 'override.conf'\\n" >>source/pgdata/postgresql.conf
            follow source ''; start source; sql source 'create table orders (what text)'; stop source
            cp -a source/pgdata member; start member; sql member "insert into orders values ('lost')"; stop member
            as touch member/pgdata/standby.signal; cp -a member/pgdata replica
            as touch source/pgdata/standby.signal; start source; sql source 'select pg_promote()' >/dev/null
            sql source "insert into orders values ('new')"; sql source 'select pg_switch_wal()' >/dev/null; sql source checkpoint
            follow member "$nowhere"; start member; ask_for_rewind member; manage member
            """;

    @TempDir
    Path fence;

    @Test
    void the_leader_and_then_its_replica_keep_their_wal_are_rewound_and_stream() throws IOException {
        String row = "\"postgres.public.orders\", \"inserted\": 1";

        assertEquals(List.of(row, row, "\"transactions\": 1", "kept-wal", "member-lost"), run("""
        follow replica "host=$home/member dbname=postgres"; start replica; ask_for_rewind replica; manage replica; launch replica
        echo "archive_command = 'echo %f >>$home/archived'" >>custom.conf
        follow member "host=$home/source dbname=postgres"; launch member
        await is replica 'table orders' new
        sql source "insert into orders values ('later')"; await is replica 'select count(*) from orders' 2
        for one in member replica; do gunzip -c $one/siaga-kept-wal/*/transactions.json.gz | grep -o '"postgres.public.orders", "inserted": 1'; done
        grep -o '"transactions": 1' member/siaga-rewind/kept-wal; ls member/siaga-rewind | cut -d - -f 1,2 | grep -v '^error\\|conf$'
        await grep '^000000020' archived
        """));
    }

    @Test
    void without_python_the_rewind_waits_until_it_is_allowed() throws IOException {
        assertEquals(List.of("0"), run("""
        mkdir tools; for program in /usr/bin/*; do case $program in */python*) ;; *) echo "$program" ;; esac; done | xargs ln -st tools
        path=$home/fence:$home/tools:$bin
        follow member "host=$home/source dbname=postgres"; launch member
        await test -s member/siaga-rewind/rewind-waits; sleep 2; ls member/siaga-rewind | grep -c begun || true
        sed 's/"id"/"siaga_rewind"/' member/siaga-rewind/rewind-waits >fence/state/rewind-allowed
        await is member 'table orders' new
        """));
    }

    @Test
    void an_unsafe_rewind_leaves_the_data_whole_and_after_an_interrupted_one_they_never_start() throws IOException {
        assertEquals(
                List.of(
                        "the source refuses pg_rewind: ERROR: ",
                        "the WAL archive has another timeline",
                        "the source has removed the WAL",
                        "its rewind was interrupted",
                        "0"),
                run("""
                failure() { await test -s member/siaga-rewind/failed; cut -d ' ' -f 1-6 member/siaga-rewind/failed; }
                as_it_was() { follow member "$nowhere"; await is member 'table orders' lost; ask_for_rewind member; }
                sql source 'create role plain login replication'
                follow member "host=$home/source user=plain"; launch member; failure; as_it_was
                printf '1\\t0/1\\tanother promotion\\n' >archive/00000002.history
                follow member "host=$home/source dbname=postgres"; launch member; failure; rm archive/*; as_it_was
                rm "$(ls source/pgdata/pg_wal/000000020* | head -n 1)"
                follow member "host=$home/source dbname=postgres"; launch member; failure; as_it_was
                as touch member/siaga-rewind/begun; launch member; failure; sleep 4; ls member/pgdata | grep -c postmaster.pid || true
                """));
    }

    private List<String> run(String then) throws IOException {
        new Launcher(fence).installForCloudNativePg();
        return Command.run(List.of(
                        "sh", "-c", GIVEN + then, Tools.installed().postgres().toString(), fence.toString()))
                .lines()
                .toList();
    }
}
