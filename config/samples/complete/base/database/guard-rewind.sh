#!/bin/sh
# Keeps a member's data when Patroni wants to rewind it from another database, such as an empty one after a reinstall.
#
# That rewind fails, and Patroni then deletes the data (remove_data_directory_on_rewind_failure). So Patroni runs this in
# the place of pg_rewind: postgresql.bin_name.pg_rewind. If the system identifiers differ, it changes nothing and reports
# success. The member starts again with its data, and PostgreSQL refuses to stream. All else is left to pg_rewind.
#
# Try it once in every member: guard-rewind.sh --help fails if a program is missing. Patroni asks so too, and then doesn't rewind.
set -u

say() { echo "guard-rewind: $*" >&2; }

data='' source='' option=''
for word in "$@"; do
  case $option in
    -D) data=$word ;;
    --source-server) source=$word ;;
  esac
  option=$word
done

# An image may have several versions of PostgreSQL: the data say which one is wanted.
version=$(cat "$data/PG_VERSION" 2>/dev/null) || version='*'
for folder in /usr/lib/postgresql/$version/bin /usr/pgsql-$version/bin; do
  PATH=$folder:$PATH
done
for program in pg_rewind pg_controldata psql; do
  command -v $program >/dev/null || { say "$program isn't found: add its folder to PATH" && exit 1; }
done
if [ -z "$data" ] || [ -z "$source" ]; then exec pg_rewind "$@"; fi

own=$(LC_ALL=C pg_controldata "$data" | sed -n 's/^Database system identifier: *//p')
# SQL shows it with a sign, so it is negative for a database that was made after January 2038.
other=$(PGCONNECT_TIMEOUT=10 psql -XAtw -d "$source" \
  -c 'SELECT (system_identifier + 18446744073709551616) % 18446744073709551616 FROM pg_catalog.pg_control_system()')

if [ -z "$own" ] || [ -z "$other" ]; then
  # Success would start a member that needs the rewind, and Patroni may never try again.
  say "THIS REWIND IS NOT GUARDED: a system identifier is unknown"
elif [ "$own" != "$other" ]; then
  say "no rewind, the data stay: they are of the database $own, and the source is $other"
  exit 0
fi
exec pg_rewind "$@"
