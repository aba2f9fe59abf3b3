#!/usr/bin/env python3
"""Prints, as JSON, the transactions that a folder of WAL segments has committed after a fork.

  lost-transactions.py FOLDER 3:0/6014718

The second argument is the timeline and the position of the fork. Name each later timeline of the folder in the same way,
with the position at which it began. pg_waldump of the same major version must be on the PATH.
"""
from __future__ import annotations

import argparse
import json
import os
import re
import subprocess
from collections import Counter, defaultdict
from typing import Any, Iterator, NamedTuple

RECORD = re.compile(r"rmgr: (Heap2?|Transaction) .*? tx: +(\d+), lsn: (\S+), prev \S+ desc: ([A-Z_]+)(.*)")
COMMIT = re.compile(r"(?: (\d+):)? (\S+) (\S+) UTC")
SUBTRANSACTIONS = re.compile(r"; subxacts:([ \d]+)")
RELATION = re.compile(r"blkref #0: rel (\d+/\d+/\d+)")
TUPLES = re.compile(r"(\d+) tuples|ntuples: (\d+)")
CHANGES = {"INSERT": "inserted", "MULTI_INSERT": "inserted", "UPDATE": "updated", "HOT_UPDATE": "updated", "DELETE": "deleted"}
NAMES = """SELECT coalesce(nullif(reltablespace, 0), dattablespace) || '/' || d.oid || '/' || pg_relation_filenode(c.oid),
    CASE WHEN relkind <> 't' THEN format('%I.%I.%I', datname, nspname, relname) END
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace JOIN pg_database d ON datname = current_database()
  WHERE relkind IN ('r', 'm', 't')"""


class Start(NamedTuple):
    timeline: int
    position: int


class Commit(NamedTuple):
    xid: int
    at: str
    rows: Counter[tuple[str, str]]


def position(text: str) -> int:
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def lsn(number: int) -> str:
    return "%X/%X" % (number >> 32, number & 0xFFFFFFFF)


def start(text: str) -> Start:
    timeline, at = text.split(":")
    return Start(int(timeline), position(at))


def first_position(folder: str, fork: Start) -> int:
    """A transaction may have changed rows before the fork, so the segment before is read too."""
    size = max(os.path.getsize(os.path.join(folder, name)) for name in os.listdir(folder) if len(name) == 24)
    number = fork.position // size
    before = "%08X%08X%08X" % (fork.timeline, *divmod(number - 1, (1 << 32) // size))
    return (number - 1 if os.path.exists(os.path.join(folder, before)) else number) * size


def records(folder: str, starts: list[Start]) -> Iterator[re.Match[str]]:
    for index, part in enumerate(starts):
        command = ["pg_waldump", "--path=" + folder, "--timeline=%d" % part.timeline]
        command.append("--start=" + lsn(part.position if index else first_position(folder, part)))
        if index + 1 < len(starts):
            command.append("--end=" + lsn(starts[index + 1].position))
        read = False
        # It ends with an error at the end of the WAL, so its exit status says nothing.
        with subprocess.Popen(command, env={**os.environ, "LC_ALL": "C", "TZ": "UTC"}, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, text=True, errors="replace") as dump:
            for line in dump.stdout or ():
                read = True
                record = RECORD.match(line)
                if record:
                    yield record
        if not read and index == 0:
            raise SystemExit("lost-transactions: this has printed no record: " + " ".join(command))


def commits(folder: str, starts: list[Start]) -> Iterator[Commit]:
    changed: defaultdict[int, Counter[tuple[str, str]]] = defaultdict(Counter)
    for record in records(folder, starts):
        manager, xid, at, kind, details = record.groups()
        relation = RELATION.search(details)
        commit = COMMIT.match(details) if kind in ("COMMIT", "COMMIT_PREPARED") else None
        if manager != "Transaction" and kind in CHANGES and relation:
            many = TUPLES.search(details)
            changed[int(xid)][relation[1], CHANGES[kind]] += int(many[1] or many[2]) if many else 1
        elif commit:
            top = int(commit[1] or xid)
            inner = SUBTRANSACTIONS.search(details)
            rows: Counter[tuple[str, str]] = Counter()
            for part in [top, *map(int, inner[1].split() if inner else ())]:
                rows.update(changed.pop(part, {}))
            if position(at) >= starts[0].position:
                yield Commit(top, "%sT%sZ" % (commit[2], commit[3]), rows)


def query(source: str, sql: str) -> list[list[str]]:
    answer = subprocess.run(["psql", "-XAtwz0", "-d", source, "-c", sql], env={**os.environ, "PGCONNECT_TIMEOUT": "10"},
                            capture_output=True, text=True, errors="replace", check=False)
    fields = answer.stdout.split("\0")[:-1]
    return [fields[at:at + 2] for at in range(0, len(fields), 2)]


def table_names(source: str, relations: set[str]) -> dict[str, str]:
    """By what the WAL calls them. The name of a TOAST table is empty: its rows are parts of another table's."""
    names: dict[str, str] = {}
    wanted = {relation.split("/")[1] for relation in relations}
    for oid, database in query(source, "SELECT oid, datname FROM pg_database"):
        if oid in wanted:
            quoted = database.replace("\\", "\\\\").replace("'", "\\'")
            names.update((row[0], row[1]) for row in query("%s dbname='%s'" % (source, quoted), NAMES))
    return names


def described(commit: Commit, names: dict[str, str]) -> dict[str, Any]:
    tables: dict[str, dict[str, Any]] = {}
    for (relation, change), count in sorted(commit.rows.items()):
        name = names.get(relation, "unknown (file %s)" % relation)
        if name:
            tables.setdefault(name, {"name": name, "inserted": 0, "updated": 0, "deleted": 0})[change] += count
    return {"xid": commit.xid, "committedAt": commit.at, "tables": list(tables.values())}


def main() -> None:
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("folder")
    options.add_argument("starts", nargs="+", type=start, metavar="TIMELINE:POSITION")
    options.add_argument("--source", help="keywords of a connection to the same database, which knows the names of the tables")
    given = options.parse_args()
    found = list(commits(given.folder, given.starts))
    relations = {relation for commit in found for relation, _ in commit.rows}
    names = table_names(given.source, relations) if given.source and relations else {}
    print(json.dumps([described(commit, names) for commit in found]))


if __name__ == "__main__":
    main()
