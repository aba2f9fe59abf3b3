#!/usr/bin/env python3
"""Prints, as JSON, the transactions that a folder of WAL segments has committed after a fork.

  lost-transactions.py FOLDER 3:0/6014718

The second argument is the timeline and the position of the fork. Name each later timeline of the folder in the same way,
with the position at which it began. pg_waldump of the same major version must be on the PATH.

A transaction has "atLeast" if it may have changed more rows before the WAL that was read. If the end of the WAL isn't
reached, the list is valid but short, and the exit status is 3.
"""
from __future__ import annotations

import argparse
import json
import os
import re
import struct
import subprocess
import sys
import threading
import time
from collections import Counter, defaultdict
from typing import Any, Iterator, NamedTuple

RECORD = re.compile(r"rmgr: (\w+) +len \(rec/tot\): +\d+/ *(\d+), tx: +(\d+), lsn: (\S+), prev \S+ desc: ([A-Z_]*)(.*)")
OUTCOME = re.compile(r"(?: (\d+):)? (\S+) (\S+) UTC")
SUBTRANSACTIONS = re.compile(r"; subxacts:([ \d]+)")
RELATION = re.compile(r"blkref #0: rel (\d+/\d+/\d+)")
TUPLES = re.compile(r"(\d+) tuples|ntuples: (\d+)")
NEXT_XID = {"RUNNING_XACTS": re.compile(r"nextXid (\d+)"), "CHECKPOINT_SHUTDOWN": re.compile(r"; xid \d+:(\d+)")}
CHANGES = {"INSERT": "inserted", "MULTI_INSERT": "inserted", "UPDATE": "updated", "HOT_UPDATE": "updated", "DELETE": "deleted"}
NAMES = """SELECT coalesce(nullif(reltablespace, 0), dattablespace) || '/' || d.oid || '/' || pg_relation_filenode(c.oid),
    CASE WHEN relkind <> 't' THEN format('%I.%I.%I', datname, nspname, relname) END
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace JOIN pg_database d ON datname = current_database()
  WHERE relkind IN ('r', 'm', 't')"""
PAGE = 8192
HEADER = 24  # of a page
LONG_HEADER = 40  # of the first page of a segment
MOST_COUNTERS = 100_000  # about 50 MiB, because this runs within the memory limit of the database
QUERY_SECONDS = 15
SHORT_LIST = 3


class Incomplete(Exception):
    """Why the WAL wasn't read to its end."""


class Start(NamedTuple):
    timeline: int
    position: int


class Commit(NamedTuple):
    xid: int
    at: str
    rows: Counter[tuple[str, str]]
    all_rows: bool


def position(text: str) -> int:
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def lsn(number: int) -> str:
    return "%X/%X" % (number >> 32, number & 0xFFFFFFFF)


def start(text: str) -> Start:
    timeline, at = text.split(":")
    return Start(int(timeline), position(at))


class Wal:
    """A folder of segments."""

    def __init__(self, folder: str, deadline: float) -> None:
        self.folder = folder
        self.deadline = deadline
        self.names = sorted(name for name in os.listdir(folder) if re.fullmatch(r"[0-9A-F]{24}", name))
        if not self.names:
            sys.exit("lost-transactions: %s has no WAL segment: name a pg_wal, or a copy of keep-wal.py" % folder)
        self.size = max(os.path.getsize(os.path.join(folder, name)) for name in self.names)

    def first_position(self, fork: Start) -> int:
        """A transaction may have changed rows before the fork, so the segment before is read too."""
        number = fork.position // self.size
        before = "%08X%08X%08X" % (fork.timeline, *divmod(number - 1, (1 << 32) // self.size))
        return (number - 1 if before in self.names else number) * self.size

    def header(self, at: int) -> int:
        return HEADER if at % self.size else LONG_HEADER

    def after(self, record: re.Match[str]) -> int:
        """Where the next record begins. The length of a record doesn't count the headers of its pages."""
        at, left = position(record[4]), (int(record[2]) + 7) // 8 * 8
        if record[1] == "XLOG" and record[5] == "SWITCH":
            return -(-(at + left) // self.size) * self.size + LONG_HEADER  # it leaves the rest of its segment empty
        while left >= PAGE - at % PAGE:
            left -= PAGE - at % PAGE
            at += PAGE - at % PAGE
            at += self.header(at)
        return at + left

    def last_page(self, timeline: int) -> int:
        """The last one on which a record begins or ends. A recycled page has its old address."""
        for name in reversed([name for name in self.names if int(name[:8], 16) == timeline]):
            address = (int(name[8:16], 16) << 32) + int(name[16:], 16) * self.size
            with open(os.path.join(self.folder, name), "rb", buffering=0) as segment:
                for offset in reversed(range(0, self.size, PAGE)):
                    segment.seek(offset)
                    own, continued = struct.unpack("=8xQI", segment.read(20).ljust(20, b"\0"))
                    if own == address + offset and continued <= PAGE - self.header(offset):
                        return address + offset
        return 0

    def records(self, starts: list[Start], known_end: int) -> Iterator[re.Match[str]]:
        """pg_waldump ends with an error at the end of the WAL too, so only the position says whether it has read all."""
        for index, part in enumerate(starts):
            reached = part.position if index else self.first_position(part)
            command = ["pg_waldump", "--path=" + self.folder, "--timeline=%d" % part.timeline, "--start=" + lsn(reached)]
            if index + 1 < len(starts):
                end = starts[index + 1].position
                command.append("--end=" + lsn(end))
            else:
                end = max(known_end, part.position, self.last_page(part.timeline) + 1)
            last = None
            for last in self.dump(command):
                yield last
            reached = self.after(last) if last else reached
            if reached < end:
                raise Incomplete("pg_waldump stops at %s on timeline %d, and the WAL goes on to %s" % (lsn(reached), part.timeline, lsn(end)))

    def dump(self, command: list[str]) -> Iterator[re.Match[str]]:
        with subprocess.Popen(command, env={**os.environ, "LC_ALL": "C", "TZ": "UTC"}, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, text=True, errors="replace") as dump:
            limit = threading.Timer(self.deadline - time.monotonic(), dump.kill)
            limit.start()
            try:
                yield from filter(None, (RECORD.match(line) for line in dump.stdout or () if line.endswith("\n")))
                if dump.wait() < 0:
                    raise Incomplete("pg_waldump was ended" if time.monotonic() < self.deadline else "the time is over: raise --seconds")
            finally:
                limit.cancel()
                dump.kill()


def commits(records: Iterator[re.Match[str]], fork: int) -> Iterator[Commit]:
    changed: defaultdict[int, Counter[tuple[str, str]]] = defaultdict(Counter)
    counters = 0
    first_new = None  # from this ID on, transactions began within the WAL that is read
    for record in records:
        manager, _, xid, at, kind, details = record.groups()
        if manager in ("Heap", "Heap2") and kind in CHANGES and (relation := RELATION.search(details)):
            many = TUPLES.search(details)
            rows = changed[int(xid)]
            counters += (relation[1], CHANGES[kind]) not in rows
            rows[relation[1], CHANGES[kind]] += int(many[1] or many[2]) if many else 1
            if counters > MOST_COUNTERS:
                raise Incomplete("too many transactions and savepoints are open at %s" % at)
        elif manager == "Transaction" and kind.startswith(("COMMIT", "ABORT")) and (outcome := OUTCOME.match(details)):
            top = int(outcome[1] or xid)
            inner = SUBTRANSACTIONS.search(details)
            rows = Counter()
            for part in [top, *map(int, inner[1].split() if inner else ())]:
                counters -= len(changed.get(part, ()))
                rows.update(changed.pop(part, {}))
            if kind.startswith("COMMIT") and position(at) >= fork:
                yield Commit(top, "%sT%sZ" % (outcome[2], outcome[3]), rows, first_new is not None and (top - first_new) % 2**32 < 2**31)
        elif first_new is None and kind in NEXT_XID and (next_xid := NEXT_XID[kind].search(details)):
            first_new = int(next_xid[1])


def query(source: str, sql: str) -> list[list[str]]:
    try:
        answer = subprocess.run(["psql", "-XAtwz0", "-d", source, "-c", sql], env={**os.environ, "PGCONNECT_TIMEOUT": "10"},
                                capture_output=True, text=True, errors="replace", check=False, timeout=QUERY_SECONDS)
    except subprocess.TimeoutExpired:
        return []
    fields = answer.stdout.split("\0")[:-1]
    return [fields[at:at + 2] for at in range(0, len(fields), 2)]


class Tables:
    """Their names, by what the WAL calls them. That of a TOAST table is empty: its rows are parts of another table's."""

    def __init__(self, source: str | None, deadline: float) -> None:
        self.source = source
        self.deadline = deadline
        self.unread = {row[0]: row[1] for row in query(source, "SELECT oid, datname FROM pg_database")} if source else {}
        self.names: dict[str, str] = {}

    def read(self, oid: str) -> None:
        database = self.unread.pop(oid, None)
        if database is not None and time.monotonic() < self.deadline:
            quoted = database.replace("\\", "\\\\").replace("'", "\\'")
            self.names.update((row[0], row[1]) for row in query("%s dbname='%s'" % (self.source, quoted), NAMES))

    def all(self) -> dict[str, str]:
        for oid in list(self.unread):
            self.read(oid)
        return self.names

    def load(self, file: str) -> None:
        """A list without names is better than none, so a missing file is no failure."""
        try:
            with open(file, encoding="ascii") as saved:
                self.names.update(json.load(saved))
        except (OSError, ValueError) as why:
            print("lost-transactions: the names in %s can't be read: %s" % (file, why), file=sys.stderr)

    def name(self, relation: str) -> str:
        if relation not in self.names:
            self.read(relation.split("/")[1])
        return self.names.get(relation, "unknown (file %s)" % relation)


def described(commit: Commit, names: Tables) -> dict[str, Any]:
    tables: dict[str, dict[str, Any]] = {}
    for (relation, change), count in sorted(commit.rows.items()):
        name = names.name(relation)
        if name:
            tables.setdefault(name, {"name": name, "inserted": 0, "updated": 0, "deleted": 0})[change] += count
    return {"xid": commit.xid, "committedAt": commit.at, "tables": list(tables.values()), **({} if commit.all_rows else {"atLeast": True})}


def main() -> None:
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("folder", nargs="?")
    options.add_argument("starts", nargs="*", type=start, metavar="TIMELINE:POSITION")
    options.add_argument("--source", help="keywords of a connection to the same database, which knows the names of the tables")
    options.add_argument("--print-names", action="store_true", help="print only the names of all tables of the source")
    options.add_argument("--names", metavar="FILE", help="what --print-names has printed")
    options.add_argument("--reaches", type=position, default=0, metavar="POSITION", help="how far the WAL is known to go")
    options.add_argument("--seconds", type=int, default=120, help="after this time the list ends (default: %(default)s)")
    given = options.parse_args()
    deadline = time.monotonic() + given.seconds
    if given.print_names:
        json.dump(Tables(given.source, deadline).all(), sys.stdout)
        return
    if not given.starts:
        options.error("name a folder, and the timeline and the position of the fork")
    wal = Wal(given.folder, deadline)
    names = Tables(given.source, deadline)
    if given.names:
        names.load(given.names)
    # Each transaction has its own line, so that neither this program nor a reader must hold the whole list.
    print("[", end="")
    try:
        for index, commit in enumerate(commits(wal.records(given.starts, given.reaches), given.starts[0].position)):
            print(",\n" if index else "\n", json.dumps(described(commit, names)), sep="", end="")
    except Incomplete as why:
        print("lost-transactions: there may be more transactions: %s" % why, file=sys.stderr)
        sys.exit(SHORT_LIST)
    finally:
        print("\n]")


if __name__ == "__main__":
    main()
