#!/bin/bash
# Stands in for patroni, as the first of that name on the PATH. It has Patroni run Siaga's launcher and guard scripts,
# also in an image that removes the container's variables, as Spilo does. Whatever fails here, Patroni starts.
here=${0%/*}

real=
while read -r found; do
  [ -n "$real" ] || [ "$found" -ef "$0" ] || real=$found
done < <(type -ap patroni)
[ -n "$real" ] || { echo "siaga: Patroni's own program isn't on the PATH" >&2; exit 127; }

export PATRONI_POSTGRESQL_BIN_POSTGRES=$here/postgres PATRONI_POSTGRESQL_BIN_PG_CTL=$here/pg_ctl
export PATRONI_POSTGRESQL_BIN_PG_REWIND=$here/guard-rewind.sh
[[ $# = 1 && -e $1 ]] || exec "$real" "$@"

# A folder that the configuration names. Only Patroni's own Python is sure to have a library for YAML.
folder() {
  cat "$2" "$2"/*.y*ml 2>/dev/null | sed -n "s|^ *$1: *[\"']\{0,1\}\(/[^\"' ]*\).*|\1|p" | tail -n 1
}
SIAGA_PGDATA=${PATRONI_POSTGRESQL_DATA_DIR:-$(folder data_dir "$1")}
SIAGA_POSTGRES_BIN=${PATRONI_POSTGRESQL_BIN_DIR:-$(folder bin_dir "$1")}
export SIAGA_PGDATA SIAGA_POSTGRES_BIN

"$here/guard-rewind.sh" --announce
[ -e "$SIAGA_PGDATA/PG_VERSION" ] || exec "$real" "$1"
# The end of a killed database's WAL is read before Patroni recovers it.
exec "$real" "$(python3 "$here/log-end.py" --data "$SIAGA_PGDATA" "$1" || echo "$1")"
