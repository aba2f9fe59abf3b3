#!/bin/bash
# Rewinds a standby of CloudNativePG that has WAL which its source lacks. CloudNativePG itself rewinds only inside a
# primary Cluster.
#
#   rewind.sh --stop     PostgreSQL runs this for the agent: it notes that a rewind is wanted, and stops PostgreSQL
#   rewind.sh DATA BIN   the launcher runs this before each start, and starts PostgreSQL if it succeeds
#
# The files in siaga-rewind, beside the data, outlast the Pod. The agent reports them:
#   wanted   from the stop until the rewind is over
#   begun    exists while pg_rewind changes the data. Data that are left so are never started
#   failed   why the instance must be cloned instead
# keep-wal.py puts its reports there too.
set -u
export LC_ALL=C PGCONNECT_TIMEOUT=10
here=${0%/*}

if [ "$1" = --stop ]; then
  folder=${PWD%/*}/siaga-rewind
  mkdir -p "$folder" && : >"$folder/wanted" && sync "$folder/wanted" "$folder" "${PWD%/*}" &&
    kill -INT "$(head -n 1 postmaster.pid)" && exit
  rm -f "$folder/wanted"
  exit 1
fi

data=$1 folder=${1%/*}/siaga-rewind
[ -d "$folder" ] || exit 0
export PATH=$2:$PATH SIAGA_GUARD_REPORTS=$folder SIAGA_GUARD_PERMISSION=$here/state/rewind-allowed

# While its city follows nobody, the instance may have the best copy that is left. So it then starts as it is.
readonly PATIENCE=30

say() { echo "siaga: $*" >&2; }
has_python() { command -v python3 >/dev/null; }
setting() { postgres -D "$data" -C "$1"; }
conninfo() { echo "dbname=postgres $(setting primary_conninfo)"; }
control() { pg_controldata "$data" | sed -n "s/^$1: *//p"; }
ask() { psql -XAtw -d "$source" -c "$1"; }

fail() {
  say "this instance can't be rewound: $*"
  echo "$*" >"$folder/failed"
  return 1
}

finish() {
  rm -f "$folder"/{wanted,begun,failed,names.json} && sync "$folder"
}

# pg_rewind needs a clean shutdown, and can't make one for a standby. The source tells the names of its tables to no
# replication user, so they are read here. No client can connect, and no WAL is received or archived.
prepare() {
  pg_ctl -D "$data" -s -w -t 86400 start -o "-c listen_addresses= -c unix_socket_directories=$folder -c primary_conninfo= \
    -c restore_command= -c archive_command= -c recovery_target_timeline=current -c logging_collector=off \
    -c log_destination=stderr" || fail "PostgreSQL doesn't start" || return
  ! has_python || python3 "$here/lost-transactions.py" --print-names --source "host=$folder user=postgres dbname=postgres" >"$folder/names.json"
  pg_ctl -D "$data" -s -w -t 86400 -m fast stop || fail "PostgreSQL doesn't stop"
}

# A replica's source is its city's leader, which is rewound first. Before 16, pg_rewind goes by the last checkpoint.
source_is_ahead() {
  own=$(control "\(Latest checkpoint's TimeLineID\|Min recovery ending loc's timeline\)" | sort -n | tail -n 1)
  theirs=$(ask "SELECT greatest(timeline_id, CASE WHEN current_setting('server_version_num')::int >= 160000 THEN min_recovery_end_timeline END)
    FROM pg_control_checkpoint(), pg_control_recovery(), pg_control_system()
    WHERE (system_identifier + 18446744073709551616) % 18446744073709551616 = $(control 'Database system identifier')")
  [ "${theirs:-0}" -gt "$own" ] || await_source "it doesn't run this database on a later timeline than $own"
}

# A clone needs only a replication connection. So it helps if that works, and the queries of pg_rewind don't.
check_permissions() {
  if ask "SELECT pg_read_binary_file('PG_VERSION'), pg_read_binary_file('PG_VERSION', 0, 1, true), pg_stat_file('PG_VERSION', true),
    pg_ls_dir('pg_tblspc', true, true)" >/dev/null 2>"$folder/error"; then
    refusals=0
    return
  fi
  psql -XAtw -d "$source replication=true" -c IDENTIFY_SYSTEM >/dev/null 2>&1 && refusals=$((refusals + 1)) || refusals=0
  [ "$refusals" -lt "$PATIENCE" ] || fail "the source refuses pg_rewind: $(head -n 1 "$folder/error")"
  await_source "$(head -n 1 "$folder/error")"
}

await_source() {
  [ "$1" = "${said-}" ] || say "the rewind waits for its source: $1"
  said=$1
  return 1
}

history_of() {
  ask "SELECT encode(pg_read_binary_file('pg_wal/$(printf %08X "$1").history', 0, 1048576, true), 'escape')"
}

# Fetches a file of the WAL archive, as the recovery after the rewind would.
restore() {
  local command=${restore_command//%f/$1}
  rm -f "$data/pg_wal/SIAGA"
  [ -n "$command" ] && (cd "$data" && sh -c "${command//%p/pg_wal/SIAGA}") >/dev/null 2>&1 &&
    mv "$data/pg_wal/SIAGA" "$folder/restored"
}

# Recovery prefers the archive to pg_wal, and this city's archive has the diverged WAL.
check_archive() {
  local timeline
  for ((timeline = own + 1; timeline <= theirs; timeline++)); do
    restore "$(printf %08X "$timeline").history" || continue
    history=$(history_of "$timeline") || return
    [ -z "$history" ] || [ "$history" = "$(<"$folder/restored")" ] || fail "the WAL archive has another timeline $timeline than the source" || return
  done
}

# Sets segment to the name of the first one that the source wrote after the fork.
find_fork() {
  local parent at next=$theirs fork=
  history=$(history_of "$theirs") || return
  while read -r parent at _; do
    [[ $parent =~ ^[0-9]+$ ]] || continue
    [ "$parent" -le "$own" ] || { next=$parent; break; }
    fork=$at
  done <<<"$history"
  [ -n "$fork" ] || fail "the source has no history of its timeline $theirs" || return
  printf -v segment %08X%08X%08X "$next" "0x${fork%/*}" $((0x${fork#*/} / $(control 'Bytes per WAL segment')))
}

# Without that segment, recovery would take the diverged one of the same number. A later timeline may have it instead.
check_fork_among() {
  local name
  for name in $1; do
    [[ $name != ????????"${segment:8}" || $name < $segment ]] || return 0
  done
  restore "$segment" || fail "the source has removed the WAL segment $segment, and no archive has it"
}

keep() {
  local id why="the image has no python3, so no WAL can be kept"
  if has_python; then
    python3 "$here/keep-wal.py" keep --data "$data" --source "$source" && return
    ask 'SELECT 1' >/dev/null || return
    why="keep-wal.py has failed, so no WAL is kept"
  fi
  printf -v id '%s-%x' "${POD_NAME:-$HOSTNAME}" "$(date +%s)"
  say "the rewind waits for a VolumeSnapshot or an approval: $why"
  printf '{"id": "%s", "why": "%s"}' "$id" "$why" >"$folder/rewind-waits"
  until grep -qsF "\"$id\"" "$SIAGA_GUARD_PERMISSION" || [ "$(conninfo)" != "$source" ]; do sleep 1; done
  rm -f "$folder/rewind-waits"
}

rewind() {
  printf "restore_command = '%s'\n" "${restore_command//\'/\'\'}" >"$folder/rewind.conf"
  local options=()
  [ -z "$restore_command" ] || [ "$(<"$data/PG_VERSION")" -lt 15 ] || options=(--restore-target-wal --config-file "$folder/rewind.conf")
  chmod u+w "$data/postgresql.auto.conf"
  : >"$folder/begun" && sync "$folder/begun" "$folder" || fail "its volume takes no writes" || return
  pg_rewind -D "$data" --source-server "$source" "${options[@]}" 2>&1 | tee "$folder/error" >&2
  local status=${PIPESTATUS[0]}
  : >"$data/standby.signal"
  [ "$status" = 0 ] || fail "$(grep -m 1 error: "$folder/error" || echo "pg_rewind has failed")" || return
  [ ! -e "$data/backup_label" ] || check_fork_among "$(ls "$data/pg_wal")" || return
  # The source has archived these in its own city. Here they would leave a gap after the fork.
  local mark
  for mark in "$data"/pg_wal/archive_status/*.done; do
    [[ ! -e $mark || ${mark##*/} < ${segment:0:8} ]] || mv "$mark" "${mark%.done}.ready"
  done
  sync -f "$data"
}

attempt() {
  check_permissions && source_is_ahead || return
  # In this mode CloudNativePG fetches no WAL ahead, and never fails on purpose.
  restore_command=$(setting restore_command)
  restore_command=${restore_command/ wal-restore / wal-restore --rewind }
  local names
  check_archive && find_fork && names=$(ask "SELECT pg_ls_dir('pg_wal', true, false)") && check_fork_among "$names" || return
  # The copy may have waited for hours.
  keep && [ "$(conninfo)" = "$source" ] && rewind
}

# pg_rewind has brought the source's configuration. CloudNativePG writes the instance's own within a second, or else
# when it has started the container again.
await_configuration() {
  rm -f "$data"/{custom,override}.conf
  for _ in {1..100}; do
    [ -s "$data/custom.conf" ] && [ -s "$data/override.conf" ] && return
    sleep 0.2
  done
  return 1
}

rm -f "$folder/rewind-waits"
[ ! -e "$folder/begun" ] || [ -e "$folder/failed" ] || fail "its rewind was interrupted"
if [ -e "$folder/begun" ] || { [ -e "$folder/wanted" ] && [ -e "$data/standby.signal" ]; }; then
  [ -e "$folder/failed" ] || prepare
  followed=$SECONDS refusals=0
  while true; do
    [ ! -e "$folder/begun" ] || exec sleep infinity
    source=$(conninfo)
    if [[ $source != *"host='127.0.0.1'"* ]]; then
      [ ! -e "$folder/failed" ] && attempt && break
      followed=$SECONDS
    elif [ $((SECONDS - followed)) -ge "$PATIENCE" ]; then
      say "its city follows nobody, so this instance starts without a rewind"
      break
    fi
    rm -f "$folder/restored"
    sleep 1
  done
  rm -f "$folder/restored"
  [ ! -e "$folder/begun" ] || { finish && await_configuration; } || exit 1
fi
[ ! -e "$folder/wanted" ] || finish || exit 1

# It removes the copies when they expire.
! has_python || (setsid python3 "$here/keep-wal.py" maintain --data "$data" </dev/null >/dev/null 2>&1 &)
