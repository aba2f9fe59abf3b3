#!/bin/bash
# Siaga's fence. It stands in for postgres and pg_ctl, and lets PostgreSQL be primary only until a deadline. The agent
# does nothing but extend that deadline, so its death or absence stops a primary too. Standbys need no deadline.
#
# The files in the folder state beside it:
#   deadline   by the agent: the boot ID, and hundredths of a second of /proc/uptime, or the word unlimited
#   wanted     is written when a start or a promotion waits for a deadline, so that the agent asks at once
#   watcher    by the watcher: the postmaster's PID, the time of its last check, and primary or standby
#   promoting  exists from pg_ctl promote until the next start; the restore_command of docs/backups.md reads it too
#   always     exists if CloudNativePG has started this run of PostgreSQL with archive_mode = always
#   kept.conf  is included last by postgresql.conf, and keeps that archive_mode from a promotion until the next start
#   rewind-allowed  by the agent, with CloudNativePG: the ID of a rewind that may go on without its copy
#   socket     by socket-relay.py, with Patroni: leads to PostgreSQL's own Unix socket
#   run        is open in every process of one run of PostgreSQL, as descriptor 9
state=${0%/*}/state name=${0##*/}

read -r boot </proc/sys/kernel/random/boot_id
# lxcfs gives each container an uptime of its own, which can't be compared with the agent's.
[[ $(</proc/self/mountinfo) == *' /proc/uptime '* ]] && own_uptime=true || own_uptime=false

# It forks nothing: on a starved processor a fork can take seconds.
permitted() {
  local of deadline
  read -r now _ </proc/uptime
  now=$((10#${now/./}))
  read -r of deadline 2>/dev/null <"$state/deadline" && [ "$of" = "$boot" ] || return 1
  [ "$deadline" = unlimited ] || { ! $own_uptime && [ "$now" -lt "$deadline" ]; }
}

# The agent learns of a new permit a moment after the engine does. After a wait of 3 s, Patroni would not recognise the
# postmaster by its start time.
require_deadline() {
  for _ in {1..100}; do
    permitted && return
    echo 2>/dev/null >"$state/wanted"
    read -r -t 0.02 -u 8
  done
  echo "siaga: this instance may not be primary: read the log of its container siaga-agent" >&2
  $own_uptime && echo "siaga: /proc/uptime is replaced in this container: run the Pod without lxcfs" >&2
  exit 1
}

report() {
  printf '%10d %15d %s\n' "$postmaster" "$now" "$role" 2>/dev/null 1<>"$state/watcher"
}

# A backend commits without its postmaster, and one that waits for a stalled disk may ignore its signal.
kill_run() {
  local process pid
  for process in /proc/[0-9]*; do
    pid=${process#/proc/}
    [ "$pid" != "$BASHPID" ] && [ "$pid" != "$1" ] && [ "$process/fd/9" -ef /proc/self/fd/9 ] && kill -KILL "$pid"
  done 2>/dev/null
}

# The watcher is the postmaster's child, so PostgreSQL takes its death for a crash, and stops.
watch() {
  local parent
  while read -r _ _ _ parent _ </proc/self/stat && [ "$parent" = "$postmaster" ]; do
    # The role never goes back: a demotion may write standby.signal while the primary still runs. So a primary's
    # watcher doesn't touch the data volume either, which may be stalled.
    [ "$role" = primary ] || [ -e "$data/standby.signal" ] || role=primary
    if ! permitted && { [ "$role" = primary ] || [ -e "$state/promoting" ]; }; then
      kill -QUIT "$postmaster" # it signals its children faster than this script finds them
      kill_run "$postmaster"
      stopped=true
      break
    fi
    report
    read -r -t 0.1 -u 8
  done
  kill_run none
  # Last, because a write to a full log pipe blocks.
  ${stopped:-false} && echo "siaga: the deadline has passed: stopped PostgreSQL" >&2
  exit 2
}

# CloudNativePG changes archive_mode from always to on at a promotion, and restarts the primary for that. On a primary
# both mean the same. The value is kept outside the data, because a replica that is cloned from them must not get it.
prepare_archive_mode() {
  local conf=$data/postgresql.conf include="include_if_exists '$state/kept.conf'"
  rm -f "$state/always" && : >"$state/kept.conf" && grep -qx "archive_mode = 'always'" "$data/custom.conf" || return
  grep -qxF "$include" "$conf" || {
    cp -p "$conf" "$conf.next" && printf '\n%s\n' "$include" >>"$conf.next" && sync "$conf.next" && mv "$conf.next" "$conf"
  } && : >"$state/always"
}

if [ "$1" = --siaga-watch ]; then
  postmaster=$2 role=$3 data=$4
  watch
fi

data=${SIAGA_PGDATA:-$PGDATA} previous=
for argument; do
  [ "$previous" != -D ] || data=$argument
  previous=$argument
done

# An image may have several versions of PostgreSQL. Patroni's bin_dir says which one is wanted, or else the data do.
read -r version 2>/dev/null <"$data/PG_VERSION"
IFS=: read -ra path <<<"$PATH"
real=
for folder in "$SIAGA_POSTGRES_BIN" "/usr/lib/postgresql/$version/bin" "/usr/pgsql-$version/bin" "${path[@]}" \
  /usr/lib/postgresql/*/bin /usr/pgsql-*/bin; do
  if [ -f "$folder/$name" ] && ! [ "$folder/$name" -ef "$0" ]; then
    real=$folder/$name
    break
  fi
done
[ -n "$real" ] || { echo "siaga: PostgreSQL's own $name isn't found: add its folder to PATH" >&2; exit 127; }

# Nobody writes to this pipe, so a read from it is a sleep without a fork.
exec 8<> <(:) || exit 1

if [ "$name" = pg_ctl ]; then
  if [[ " $* " == *' promote '* ]]; then
    require_deadline
    [ ! -e "$state/always" ] || echo "archive_mode = 'always'" >"$state/kept.conf"
    : >"$state/promoting" && permitted || exit 1
  fi
  exec "$real" "$@" 8<&-
fi

# Patroni's crash recovery begins a new WAL segment, and so hides where the WAL of a fenced primary has ended.
if [ "$1" = --single ] && [ -e "${0%/*}/patroni" ] && ! permitted; then
  PATH=${real%/*}:$PATH python3 "${0%/*}/log-end.py" --data "$data" --annotate </dev/null 8<&-
fi

for argument; do
  case $argument in
  -C | -V | -\? | --boot | --check | --describe-config | --help | --single | --version) exec "$real" "$@" 8<&- ;;
  esac
done

[ ! -e "${0%/*}/rewind.sh" ] || "${0%/*}/rewind.sh" "$data" "${real%/*}" 8<&- || exit 1
[ ! -e "$data/custom.conf" ] || prepare_archive_mode
postmaster=$$ role=standby
[ -e "$data/standby.signal" ] || { role=primary; require_deadline; }
rm -f "$state/promoting" "$state/run" && exec 9>"$state/run" || exit 1
permitted
(umask 022 && report) # the agent may be another user
# Under another title Patroni would take the watcher for a client's session, and wait for it during a shutdown.
(trap '' HUP INT QUIT TERM && exec -a 'postgres: bgworker: siaga fence ' "$BASH" "$0" --siaga-watch "$postmaster" "$role" "$data") &
# The relay isn't the postmaster's child, so its death is no crash.
[ ! -e "${0%/*}/socket-relay.py" ] || (python3 -I -S "${0%/*}/socket-relay.py" "$state" "$data" </dev/null 8<&- &)
# After a crash PostgreSQL would otherwise start again without its watcher.
exec "$real" "$@" -c restart_after_crash=off 8<&-
