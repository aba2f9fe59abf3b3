#!/bin/bash
# Siaga's fence. It stands in for postgres and pg_ctl, and lets PostgreSQL be primary only until a deadline. The agent
# does nothing but extend that deadline, so its death or absence stops a primary too. Standbys need no deadline.
#
# The files beside it:
#   deadline   by the agent: the boot ID, and hundredths of a second of /proc/uptime, or the word unlimited
#   watcher    by the watcher: the postmaster's PID, the time of its last check, and primary or standby
#   promoting  exists from pg_ctl promote until the next start
#   run        is open in every process of one run of PostgreSQL, as descriptor 9
here=${0%/*} name=${0##*/}

real=
while read -r found; do
  [ -n "$real" ] || [ "$found" -ef "$0" ] || real=$found
done < <(type -ap "$name")
[ -n "$real" ] || { echo "siaga: PostgreSQL's own $name isn't on the PATH" >&2; exit 127; }

read -r boot </proc/sys/kernel/random/boot_id
# lxcfs gives each container an uptime of its own, which can't be compared with the agent's.
[[ $(</proc/self/mountinfo) == *' /proc/uptime '* ]] && own_uptime=true || own_uptime=false

# It forks nothing: on a starved processor a fork can take seconds.
permitted() {
  local of deadline
  read -r now _ </proc/uptime
  now=$((10#${now/./}))
  read -r of deadline 2>/dev/null <"$here/deadline" && [ "$of" = "$boot" ] || return 1
  [ "$deadline" = unlimited ] || { ! $own_uptime && [ "$now" -lt "$deadline" ]; }
}

# The agent learns of a new permit a moment after the engine does.
require_deadline() {
  for _ in {1..60}; do
    permitted && return
    read -r -t 0.05 -u 8
  done
  echo "siaga: this instance may not be primary: read the log of its container siaga-agent" >&2
  $own_uptime && echo "siaga: /proc/uptime is replaced in this container: run the Pod without lxcfs" >&2
  exit 1
}

report() {
  printf '%10d %15d %s\n' "$postmaster" "$now" "$role" 2>/dev/null 1<>"$here/watcher"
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
  trap '' HUP INT QUIT TERM
  while read -r _ _ _ parent _ </proc/self/stat && [ "$parent" = "$postmaster" ]; do
    # The role never goes back: a demotion may write standby.signal while the primary still runs.
    [ -e "$data/standby.signal" ] || role=primary
    if ! permitted && { [ "$role" = primary ] || [ -e "$here/promoting" ]; }; then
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

# Nobody writes to this pipe, so a read from it is a sleep without a fork.
exec 8<> <(:) || exit 1

if [ "$name" = pg_ctl ]; then
  if [[ " $* " == *' promote '* ]]; then
    require_deadline
    : >"$here/promoting" && permitted || exit 1
  fi
  exec "$real" "$@" 8<&-
fi

data=$PGDATA previous=
for argument; do
  case $argument in
  -C | -V | -\? | --boot | --check | --describe-config | --help | --single | --version) exec "$real" "$@" 8<&- ;;
  esac
  [ "$previous" != -D ] || data=$argument
  previous=$argument
done

postmaster=$$ role=standby
[ -e "$data/standby.signal" ] || { role=primary; require_deadline; }
rm -f "$here/promoting" "$here/run" && exec 9>"$here/run" || exit 1
permitted
report
watch &
# After a crash PostgreSQL would otherwise start again without its watcher.
exec "$real" "$@" -c restart_after_crash=off 8<&-
