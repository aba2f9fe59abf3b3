# An old primary with $2 transactions that the new one lacks, as Patroni finds it before a rewind: in the folder $1.
set -eu
home=$1
cd "$home"
chown postgres .
as='setpriv --reuid=postgres --regid=postgres --clear-groups'
start() { $as pg_ctl -D "$1" -w -l "$home/log" -o "-c listen_addresses= -c fsync=off -k $home" start; }
stop() { $as pg_ctl -D "$1" -w stop; }
sql() { $as psql -h "$home" -qAtc "$1"; }

$as initdb -N -k -A trust -D source
echo 'wal_keep_size = 1GB' >>source/postgresql.conf
start source
sql 'create table orders (id int primary key, what text)'
stop source
cp -a source member
start member
sql "do \$\$ begin for id in 1..$2 loop insert into orders values (id, 'lost'); commit; end loop; end \$\$"
stop member
touch source/standby.signal
start source
sql 'select pg_promote()'
sql checkpoint
