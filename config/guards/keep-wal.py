#!/usr/bin/env python3
"""Copies the WAL that a rewind would destroy, and reports the copy to Siaga. guard-rewind.sh runs it.

The copies lie beside the data folder, in siaga-kept-wal, for seven days. SIAGA_KEPT_WAL names another folder.
If no copy can be made, the rewind waits until one can, or until Patroni's dynamic configuration allows it: siaga_rewind.
"""
from __future__ import annotations

import argparse
import base64
import fcntl
import gzip
import http.client
import json
import os
import re
import shutil
import socket
import ssl
import struct
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Any, NamedTuple

VERSION = "2"
ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
MEMBER = os.environ.get("POD_NAME") or socket.gethostname()
KEPT_SECONDS = 7 * 24 * 3600
DISK_SHARE = 0.1  # all copies together take no more of the disk than this, and leave as much free
RETRY_SECONDS = 2
SOURCE_SECONDS = 30  # after that the primary has probably moved, and Patroni must choose the source again
REPORT_BYTES = 700_000  # a ConfigMap holds 1 MiB
WAITING = "siaga.dev/rewind-waits"
TIME = "%Y-%m-%dT%H:%M:%SZ"


class NotKept(Exception):
    """Why no copy can be made now."""


class Start(NamedTuple):
    """Where a timeline began, or from where on its WAL is only this member's."""

    timeline: int
    position: int

    def __str__(self) -> str:
        return "%d:%X/%X" % (self.timeline, self.position >> 32, self.position & 0xFFFFFFFF)


def say(words: str) -> None:
    print("keep-wal: " + words, file=sys.stderr, flush=True)


def output(*command: str) -> str:
    done = subprocess.run(command, env={**os.environ, "LC_ALL": "C", "PGCONNECT_TIMEOUT": "10"}, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, errors="replace", check=False)
    if done.returncode != 0:
        raise NotKept("%s has failed: %s" % (command[0], " ".join(done.stderr.split())[-200:]))
    return done.stdout


def kubernetes(method: str, path: str, body: Any = None) -> int:
    """Answers the HTTP status, or 0 if there was no answer."""
    try:
        server = http.client.HTTPSConnection(os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"]),
                                             timeout=5, context=ssl.create_default_context(cafile=str(ACCOUNT / "ca.crt")))
        server.request(method, "/api/v1/namespaces/%s/%s" % ((ACCOUNT / "namespace").read_text().strip(), path),
                       None if body is None else json.dumps(body),
                       {"Authorization": "Bearer " + (ACCOUNT / "token").read_text().strip(),
                        "Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"})
        return server.getresponse().status
    except (OSError, KeyError, http.client.HTTPException):
        return 0


def annotate(annotations: dict[str, str | None]) -> bool:
    return kubernetes("PATCH", "pods/" + MEMBER, {"metadata": {"annotations": {"siaga.dev/guards": VERSION, **annotations}}}) == 200


def timelines(history: str, last: int) -> list[Start]:
    """From a history file, whose lines say where each earlier timeline ended."""
    ended = re.findall(r"^(\d+)\s+([0-9A-F]+)/([0-9A-F]+)", history, re.MULTILINE)
    numbers = [int(number) for number, _, _ in ended] + [last]
    return list(map(Start, numbers, [0] + [int(high, 16) << 32 | int(low, 16) for _, high, low in ended]))


def own_part(wal: Path, source: str) -> list[Start]:
    """The timelines of this member from the fork on. Empty if both are on one timeline: pg_rewind then changes nothing."""
    answer = output("psql", "-XAtw", "-d", source, "-c", """
        SELECT timeline_id, CASE WHEN timeline_id > 1 THEN pg_catalog.encode(pg_catalog.pg_read_binary_file(
          'pg_wal/' || lpad(upper(to_hex(timeline_id)), 8, '0') || '.history'), 'hex') END FROM pg_catalog.pg_control_checkpoint()""")
    number, history = answer.strip().split("|")
    theirs = timelines(bytes.fromhex(history).decode("latin-1"), int(number))
    control = output("pg_controldata", str(wal.parent))
    last = max(map(int, re.findall(r"(?:checkpoint's TimeLineID|loc's timeline): +(\d+)", control)))
    own = timelines((wal / ("%08X.history" % last)).read_text("latin-1") if last > 1 else "", last)
    common = next((at for at, pair in enumerate(zip(own, theirs)) if pair[0] != pair[1]), min(len(own), len(theirs)))
    ends = [line[common].position for line in (own, theirs) if common < len(line)]
    return [Start(own[common - 1].timeline, min(ends)), *own[common:]] if ends else []


def segments(wal: Path, starts: list[Start]) -> list[Path]:
    """Those with WAL from the fork on, and the one before. Empty if the WAL ends before the fork's segment."""
    numbers: dict[Path, int] = {}
    size = 1
    for file in wal.iterdir():
        name = re.fullmatch(r"([0-9A-F]{8})([0-9A-F]{8})([0-9A-F]{8})(\.partial)?", file.name)
        if name and int(name[1], 16) in [start.timeline for start in starts]:
            size = file.stat().st_size
            address = (int(name[2], 16) << 32) + int(name[3], 16) * size
            with file.open("rb") as segment:
                # A recycled segment has its next name, but its old address.
                if segment.read(16)[8:] == struct.pack("=Q", address):
                    numbers[file] = address // size
    fork = starts[0].position // size
    later = {number for number in numbers.values() if number >= fork}
    if later and len(later) != max(later) - fork + 1:
        raise NotKept("a part of the WAL after %s is removed already" % str(starts[0]))
    return sorted(file for file, number in numbers.items() if later and number >= fork - 1)


def flush(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def summary(transactions: list[dict[str, Any]]) -> dict[str, Any]:
    tables: dict[str, dict[str, Any]] = {}
    for table in (table for transaction in transactions for table in transaction["tables"]):
        total = tables.setdefault(table["name"], {"name": table["name"], "inserted": 0, "updated": 0, "deleted": 0})
        for change in ("inserted", "updated", "deleted"):
            total[change] += table[change]
    most = sorted(tables.values(), key=lambda table: -int(table["inserted"] + table["updated"] + table["deleted"]))
    return {"transactions": len(transactions), "tables": most[:5]}


class Copies:
    """The copies of one member."""

    def __init__(self, data: Path) -> None:
        self.data = data
        self.folder = Path(os.environ.get("SIAGA_KEPT_WAL") or data.parent / "siaga-kept-wal")

    def prepare(self) -> None:
        if "SIAGA_KEPT_WAL" not in os.environ and self.data.stat().st_dev != self.data.parent.stat().st_dev:
            raise NotKept("the data folder is the root of its volume: set SIAGA_KEPT_WAL to a folder on another volume")
        self.folder.mkdir(mode=0o700, exist_ok=True)

    def all(self) -> list[dict[str, Any]]:
        return sorted((json.loads(file.read_text()) for file in self.folder.glob("*/copy.json")), key=lambda copy: str(copy["createdAt"]))

    def prune(self) -> None:
        for copy in [copy for copy in self.all() if copy["expiresAt"] <= time.strftime(TIME, time.gmtime())]:
            if "report" in copy:
                kubernetes("DELETE", "configmaps/" + copy["report"])
            shutil.rmtree(self.folder / Path(copy["folder"]).name, ignore_errors=True)

    def publish(self, more: dict[str, str | None]) -> bool:
        return self.upload() and annotate({"siaga.dev/kept-wal": json.dumps({"copies": self.all()[-8:]}), **more})

    def require_room(self, needed: int) -> None:
        disk = shutil.disk_usage(self.folder)
        taken = sum(file.stat().st_size for file in self.folder.glob("*/*"))
        if needed > min(disk.total * DISK_SHARE - taken, disk.free - disk.total * DISK_SHARE):
            raise NotKept("the disk has no room for %d MiB more in %s" % (needed >> 20, self.folder))

    def keep(self, starts: list[Start], source: str) -> None:
        target = self.folder / ("%d-%x" % starts[0])
        if (target / "copy.json").exists():
            return  # an earlier rewind may have overwritten a part of the WAL since
        wal = self.data / "pg_wal"
        files = segments(wal, starts)
        if not files:
            return
        self.prepare()
        self.prune()
        shutil.rmtree(target, ignore_errors=True)
        self.require_room(sum(file.stat().st_size for file in files))
        target.mkdir()
        try:
            for file in [*files, *wal.glob("*.history")]:
                flush(Path(shutil.copyfile(file, target / file.name.replace(".partial", ""))))
            now = time.time()
            copy = {"folder": str(target), "fork": str(starts[0]), "timeline": starts[-1].timeline,
                    "createdAt": time.strftime(TIME, time.gmtime(now)), "expiresAt": time.strftime(TIME, time.gmtime(now + KEPT_SECONDS)),
                    **self.list_transactions(target, starts, source)}
            (target / "copy.new").write_text(json.dumps(copy))
            flush(target / "copy.new")
            (target / "copy.new").rename(target / "copy.json")
            flush(target)
            flush(self.folder)
        except OSError:
            shutil.rmtree(target, ignore_errors=True)
            raise
        say("the WAL from %s on is kept in %s" % (starts[0], target))

    @staticmethod
    def list_transactions(target: Path, starts: list[Start], source: str) -> dict[str, Any]:
        """The copy is good without this list, so a failure only leaves the transactions unknown."""
        try:
            listed = output(sys.executable, str(Path(__file__).with_name("lost-transactions.py")), str(target), *map(str, starts), "--source", source)
        except NotKept as failure:
            say(str(failure))
            return {}
        (target / "transactions.json.gz").write_bytes(gzip.compress(listed.encode()))
        return summary(json.loads(listed))

    def upload(self) -> bool:
        """Puts each list into a ConfigMap, for kubectl siaga lost. Answers False while the API server doesn't answer."""
        for copy in self.all():
            target = self.folder / Path(copy["folder"]).name
            if copy.get("transactions") and "report" not in copy:
                packed = (target / "transactions.json.gz").read_bytes()
                while len(packed) > REPORT_BYTES:
                    listed = json.loads(gzip.decompress(packed))
                    packed = gzip.compress(json.dumps(listed[:len(listed) // 2]).encode())
                name = "%s-lost-%s" % (MEMBER, target.name)
                status = kubernetes("POST", "configmaps", {"metadata": {"name": name, "labels": {"siaga.dev/lost-transactions": "true"}},
                                                           "binaryData": {"transactions.json.gz": base64.b64encode(packed).decode()}})
                if status == 0:
                    return False
                if status in (201, 409):
                    (target / "copy.new").write_text(json.dumps({**copy, "report": name}))
                    (target / "copy.new").rename(target / "copy.json")
        return True


def allowed(data: Path, rewind: str) -> bool:
    try:
        return bool(json.loads((data / "patroni.dynamic.json").read_text()).get("siaga_rewind") == rewind)
    except (OSError, ValueError):
        return False


def answers(source: str) -> bool:
    try:
        output("psql", "-XAtw", "-d", source, "-c", "SELECT 1")
    except NotKept:
        return False
    return True


def keep_or_wait(copies: Copies, source: str) -> None:
    rewind = "%s-%x" % (MEMBER, int(time.time()))
    told = ""
    reported = False
    answered = time.monotonic()
    while not allowed(copies.data, rewind):
        try:
            starts = own_part(copies.data / "pg_wal", source)
            if starts:
                copies.keep(starts, source)
            return
        except (NotKept, OSError) as failure:
            if answers(source):
                answered = time.monotonic()
                if str(failure) != told:
                    say("the rewind waits: %s. To go on without a copy: patronictl edit-config --set siaga_rewind=%s" % (failure, rewind))
                if str(failure) != told or not reported:
                    told = str(failure)
                    reported = annotate({WAITING: json.dumps({"id": rewind, "why": told})})
            elif time.monotonic() - answered > SOURCE_SECONDS:
                sys.exit("keep-wal: the source doesn't answer")
            time.sleep(RETRY_SECONDS)


def keep(copies: Copies, source: str) -> None:
    try:
        keep_or_wait(copies, source)
    finally:
        copies.publish({WAITING: None})
    subprocess.Popen([sys.executable, __file__, "maintain", "--data", str(copies.data)], start_new_session=True,
                     stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def maintain(copies: Copies) -> None:
    """Reports the copies to a Pod that is new, and removes them when they expire."""
    if not copies.folder.is_dir():
        return
    try:
        fcntl.flock(os.open(copies.folder, os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return
    published = None
    while True:
        copies.prune()
        if copies.all() != published and copies.publish({}):
            published = copies.all()
        if not copies.all():
            return
        time.sleep(10)


def announce(patroni: str) -> None:
    """Shows Siaga that the guards run in this Pod. Once for each start of Patroni is enough."""
    started = Path("/proc/%s/stat" % patroni).read_text().rsplit(")", 1)[1].split()[19]
    try:
        marker = Path(tempfile.gettempdir(), "siaga-guards-%s-%s-%s" % (VERSION, MEMBER, started))
        marker.touch(exist_ok=False)
    except FileExistsError:
        return
    except OSError:
        pass  # without a temporary folder it is announced each time
    while ACCOUNT.exists() and Path("/proc", patroni).exists() and not annotate({}):
        time.sleep(RETRY_SECONDS)


def check(copies: Copies) -> None:
    try:
        copies.prepare()
        copies.require_room(0)
        output("pg_waldump", "--version")
    except (NotKept, OSError) as failure:
        sys.exit("keep-wal: no WAL can be kept: %s" % failure)
    if not annotate({}):
        sys.exit("keep-wal: this Pod's account can't patch the Pod " + MEMBER)
    say("ready; copies go to %s" % copies.folder)


def main() -> None:
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("action", choices=["keep", "maintain", "announce", "check"])
    options.add_argument("--data", default=".", help="PostgreSQL's data folder")
    options.add_argument("--source", help="the connection that pg_rewind is to use")
    options.add_argument("--patroni", help="Patroni's process ID")
    given = options.parse_args()
    copies = Copies(Path(given.data).resolve())
    if given.action == "keep":
        keep(copies, given.source)
    elif given.action == "maintain":
        maintain(copies)
    elif given.action == "announce":
        announce(given.patroni)
    else:
        check(copies)


if __name__ == "__main__":
    main()
