#!/usr/bin/env python3
"""Copies the WAL and the data that a rewind would destroy, and reports the copy to Siaga. guard-rewind.sh runs it.

The copies lie beside the data folder, in siaga-kept-wal, for seven days. SIAGA_KEPT_WAL names another folder.
WAL alone yields no rows, so a member that has commits of its own also keeps its data, in the format of pg_basebackup -Ft -z.
If either copy can't be made, the rewind waits until one can, or until Patroni's dynamic configuration allows it: siaga_rewind.
A rewind that begins while that configuration says siaga_paused waits for the same permission, before any copy is made.

With CloudNativePG, rewind.sh runs it. Such a Pod may write nothing to Kubernetes, so the fencing agent passes on the reports, which
are files in SIAGA_GUARD_REPORTS. It writes the permission to the file SIAGA_GUARD_PERMISSION.
"""
from __future__ import annotations

import argparse
import base64
import fcntl
import gzip
import http.client
import io
import json
import os
import re
import shutil
import socket
import ssl
import struct
import subprocess
import sys
import tarfile
import time
from pathlib import Path
from typing import Any, Callable, Iterator, NamedTuple

VERSION = "4"
ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
MEMBER = os.environ.get("POD_NAME") or socket.gethostname()
REPORTS = Path(os.environ["SIAGA_GUARD_REPORTS"]) if "SIAGA_GUARD_REPORTS" in os.environ else None
KEPT_SECONDS = 7 * 24 * 3600
DISK_SHARE = 0.1  # all copies together take no more of the disk than this, and leave as much free
RETRY_SECONDS = 2
LONGEST_PAUSE_SECONDS = 300
SOURCE_SECONDS = 30  # after that the primary has probably moved, and Patroni must choose the source again
REPORT_BYTES = 100_000 if REPORTS else 700_000  # an answer of the agent holds 256 KiB, and a ConfigMap 1 MiB
MOST_TABLES = 500  # in the totals of a report
SHORT_LIST = 3  # the exit status of lost-transactions.py
TRANSACTIONS = "transactions.json.gz"
TOTALS = "totals.json"
DATA_WANTED = "data-wanted"  # this file is in a copy until the data are kept, or until the rewind is allowed without them
WAITING = "siaga.dev/rewind-waits"
TIME = "%Y-%m-%dT%H:%M:%SZ"


class NotKept(Exception):
    """Why no copy can be made now."""


class DataNotKept(NotKept):
    """Only the WAL is kept. An older backup and the WAL archive can take the place of the data."""

    def __init__(self, why: str, first_commit: str | None) -> None:
        super().__init__("the WAL is kept, but its rows can't be read without the data: " + why)
        self.first_commit = first_commit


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


def store(file: Path, text: str | None) -> bool:
    """Writes or removes a report for the agent."""
    try:
        if text is None:
            file.unlink(missing_ok=True)
        else:
            unfinished = file.with_name("%d.new" % os.getpid())
            unfinished.write_text(text)
            unfinished.rename(file)
    except OSError:
        return False
    return True


def annotate(annotations: dict[str, str | None]) -> bool:
    if REPORTS:
        return all([store(REPORTS / Path(name).name, text) for name, text in annotations.items()])
    return kubernetes("PATCH", "pods/" + MEMBER, {"metadata": {"annotations": {"siaga.dev/guards": VERSION, **annotations}}}) == 200


def create_list(name: str, config_map: dict[str, Any]) -> int:
    """Answers as kubernetes() does."""
    if REPORTS:
        return 201 if store(REPORTS / name, json.dumps(config_map)) else 0
    return kubernetes("POST", "configmaps", {"metadata": {"name": name, "labels": {"siaga.dev/lost-transactions": "true"}}, **config_map})


def delete_list(name: str) -> None:
    if REPORTS:
        store(REPORTS / name, None)
    else:
        kubernetes("DELETE", "configmaps/" + name)


def timelines(history: str, last: int) -> list[Start]:
    """From a history file, whose lines say where each earlier timeline ended."""
    ended = re.findall(r"^(\d+)\s+([0-9A-F]+)/([0-9A-F]+)", history, re.MULTILINE)
    numbers = [int(number) for number, _, _ in ended] + [last]
    return list(map(Start, numbers, [0] + [int(high, 16) << 32 | int(low, 16) for _, high, low in ended]))


def own_part(wal: Path, source: str) -> list[Start]:
    """The timelines of this member from the fork on. Empty if both are on one timeline: pg_rewind then changes nothing."""
    # The last checkpoint of a standby can be minutes old, and pg_rewind goes by the later timeline.
    answer = output("psql", "-XAtw", "-d", source, "-c", """
        SELECT newest, CASE WHEN newest > 1 THEN pg_catalog.encode(pg_catalog.pg_read_binary_file(
          'pg_wal/' || lpad(upper(to_hex(newest)), 8, '0') || '.history'), 'hex') END
        FROM pg_catalog.pg_control_checkpoint(), pg_catalog.pg_control_recovery(), greatest(timeline_id, min_recovery_end_timeline) newest""")
    number, history = answer.strip().split("|")
    theirs = timelines(bytes.fromhex(history).decode("latin-1"), int(number))
    control = output("pg_controldata", str(wal.parent))
    last = max(map(int, re.findall(r"(?:checkpoint's TimeLineID|loc's timeline): +(\d+)", control)))
    own = timelines((wal / ("%08X.history" % last)).read_text("latin-1") if last > 1 else "", last)
    common = next((at for at, pair in enumerate(zip(own, theirs)) if pair[0] != pair[1]), min(len(own), len(theirs)))
    ends = [line[common].position for line in (own, theirs) if common < len(line)]
    return [Start(own[common - 1].timeline, min(ends)), *own[common:]] if ends else []


def numbered(wal: Path) -> tuple[dict[Path, int], int]:
    """The segments that have WAL, with their numbers, and the size of one."""
    numbers: dict[Path, int] = {}
    size = 1
    for file in wal.iterdir():
        name = re.fullmatch(r"[0-9A-F]{8}([0-9A-F]{8})([0-9A-F]{8})(\.partial)?", file.name)
        if name:
            size = file.stat().st_size
            address = (int(name[1], 16) << 32) + int(name[2], 16) * size
            with file.open("rb") as segment:
                # A recycled segment has its next name, but its old address.
                if segment.read(16)[8:] == struct.pack("=Q", address):
                    numbers[file] = address // size
    return numbers, size


def segments(wal: Path, starts: list[Start]) -> list[Path]:
    """Those with WAL from the fork on, the one before, and those that the archive lacks. Empty if the WAL ends before the fork's segment."""
    every, size = numbered(wal)
    numbers = {file: number for file, number in every.items() if int(file.name[:8], 16) in [start.timeline for start in starts]}
    fork = starts[0].position // size
    later = {number for number in numbers.values() if number >= fork}
    if not later:
        return []
    if len(later) != max(later) - fork + 1:
        raise NotKept("a part of the WAL after %s is removed already" % str(starts[0]))
    return sorted({file for file, number in numbers.items() if number >= fork - 1} | unarchived(wal, set(every)))


def unarchived(wal: Path, files: set[Path]) -> set[Path]:
    """A crash recovery marks old segments as ready also in a database without an archive, so that none is removed."""
    ready = {file for file in files if (wal / "archive_status" / (file.name + ".ready")).exists()}
    return ready if ready and output("postgres", "-D", str(wal.parent), "-C", "archive_mode").strip() != "off" else set()


def control_position(data: Path, field: str) -> int:
    found = re.search(re.escape(field) + r": +([0-9A-F]+)/([0-9A-F]+)", output("pg_controldata", str(data)))
    if not found:
        raise NotKept("pg_controldata doesn't show: " + field)
    return int(found[1], 16) << 32 | int(found[2], 16)


def data_files(data: Path) -> Iterator[Path]:
    """Without the WAL. It follows the links of tablespaces, so that a restored copy never points at the member's own files."""
    def fail(error: OSError) -> None:
        raise error

    for folder, folders, files in os.walk(data, onerror=fail, followlinks=True):
        yield from (Path(folder, name) for name in folders + files if name not in ("postmaster.pid", "lost+found"))
        folders[:] = [name for name in folders if name not in ("pg_wal", "lost+found")]


def pack(archive: Path, files: Iterator[tuple[Path, str]], require_room: Callable[[int], None]) -> None:
    with tarfile.open(archive, "w:gz", compresslevel=1, dereference=True) as tar:
        for file, name in files:
            size = file.stat().st_size
            if size > 1 << 20:
                require_room(size)
            tar.add(file, name, recursive=False)
    flush(archive)


def flush(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def listed(file: Path) -> Iterator[str]:
    """The transactions of a list, one at a time, as JSON."""
    with gzip.open(file, "rt") as lines:
        yield from (line.rstrip(",\n") for line in lines if line.startswith("{"))


def totals(transactions: Iterator[str], complete: bool) -> dict[str, Any]:
    tables: dict[str, dict[str, Any]] = {}
    count, first, all_rows = 0, None, complete
    for transaction in map(json.loads, transactions):
        count += 1
        first = first or transaction["committedAt"]
        all_rows = all_rows and "atLeast" not in transaction
        for table in transaction["tables"]:
            total = tables.setdefault(table["name"], {"name": table["name"], "inserted": 0, "updated": 0, "deleted": 0})
            for change in ("inserted", "updated", "deleted"):
                total[change] += table[change]
    most = sorted(tables.values(), key=lambda table: -int(table["inserted"] + table["updated"] + table["deleted"]))
    return {"transactions" if complete else "transactionsAtLeast": count, "firstCommit": first, "allRows": all_rows,
            "tableCount": len(most), "tables": most[:MOST_TABLES]}


def beginning(file: Path) -> bytes:
    """As much of a list as a ConfigMap has room for."""
    if file.stat().st_size <= REPORT_BYTES:
        return file.read_bytes()
    packed = io.BytesIO()
    with gzip.GzipFile(fileobj=packed, mode="wb") as text:
        text.write(b"[")
        for index, transaction in enumerate(listed(file)):
            if packed.tell() > REPORT_BYTES:
                break
            text.write((b"," if index else b"") + transaction.encode())
        text.write(b"]")
    return packed.getvalue()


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
                delete_list(copy["report"])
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
        if not (target / "copy.json").exists():  # otherwise an earlier rewind may have overwritten a part of the WAL since
            self.keep_wal(target, starts, source)
        if (target / DATA_WANTED).exists():
            self.keep_data(target)

    def keep_data(self, target: Path) -> None:
        """PostgreSQL doesn't run now, so the files are consistent with the WAL since their last checkpoint."""
        base, wal = target / "base.tar.gz", target / "pg_wal.tar.gz"
        try:
            base.unlink(missing_ok=True)
            wal.unlink(missing_ok=True)
            self.require_room(sum(file.stat().st_size for file in data_files(self.data)))
            numbers, size = numbered(self.data / "pg_wal")
            redo = control_position(self.data, "REDO location") // size
            needed = [file for file, number in numbers.items() if number >= redo] + list(self.data.glob("pg_wal/*.history"))
            pack(wal, ((file, file.name.replace(".partial", "")) for file in sorted(needed, reverse=True)), self.require_room)
            pack(base, ((file, str(file.relative_to(self.data))) for file in data_files(self.data)), self.require_room)
        except (NotKept, OSError) as failure:
            base.unlink(missing_ok=True)
            wal.unlink(missing_ok=True)
            raise DataNotKept(str(failure), json.loads((target / "copy.json").read_text()).get("firstCommit")) from failure
        flush(target)
        (target / DATA_WANTED).unlink()
        flush(target)
        say("the data are kept in %s" % target)

    def forgo_data(self) -> None:
        """After a rewind has begun, the data no longer fit the kept WAL."""
        for wanted in self.folder.glob("*/" + DATA_WANTED):
            for file in [*wanted.parent.glob("*.tar.gz"), wanted]:
                file.unlink()
            flush(wanted.parent)

    def keep_wal(self, target: Path, starts: list[Start], source: str) -> None:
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
            if copy.get("transactions") != 0:
                (target / DATA_WANTED).touch()
            (target / "copy.new").write_text(json.dumps(copy))
            flush(target / "copy.new")
            (target / "copy.new").rename(target / "copy.json")
            flush(target)
            flush(self.folder)
        except OSError:
            shutil.rmtree(target, ignore_errors=True)
            raise
        say("the WAL from %s on is kept in %s" % (starts[0], target))

    def list_transactions(self, target: Path, starts: list[Start], source: str) -> dict[str, Any]:
        """The copy is good without this list, so a failure only leaves the transactions unknown."""
        end = max(control_position(self.data, "Latest checkpoint location") + 1, control_position(self.data, "Minimum recovery ending location"))
        command = [sys.executable, str(Path(__file__).with_name("lost-transactions.py")), str(target), *map(str, starts),
                   "--source", source, "--reaches", "%X/%X" % divmod(end, 1 << 32)]
        if REPORTS:
            command += ["--names", str(REPORTS / "names.json")]
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as lister, gzip.open(target / TRANSACTIONS, "wb") as file:
            file.writelines(lister.stdout or ())
        if lister.returncode not in (0, SHORT_LIST):
            say("lost-transactions.py has failed")
            (target / TRANSACTIONS).unlink()
            return {}
        found = totals(listed(target / TRANSACTIONS), lister.returncode == 0)
        (target / TOTALS).write_text(json.dumps(found))
        flush(target / TRANSACTIONS)
        flush(target / TOTALS)
        return {**found, "tables": found["tables"][:5]}

    def upload(self) -> bool:
        """Puts each list into a ConfigMap, for kubectl siaga lost. Answers False while the API server doesn't answer."""
        for copy in self.all():
            target = self.folder / Path(copy["folder"]).name
            if (copy.get("transactions") or copy.get("transactionsAtLeast")) and "report" not in copy:
                name = "%s-lost-%s" % (MEMBER, target.name)
                status = create_list(name, {"data": {file.name: file.read_text() for file in target.glob(TOTALS)},
                                            "binaryData": {TRANSACTIONS: base64.b64encode(beginning(target / TRANSACTIONS)).decode()}})
                if status == 0:
                    return False
                if status in (201, 409):
                    (target / "copy.new").write_text(json.dumps({**copy, "report": name}))
                    (target / "copy.new").rename(target / "copy.json")
        return True


def configured(data: Path, key: str) -> Any:
    try:
        return json.loads(Path(os.environ.get("SIAGA_GUARD_PERMISSION") or data / "patroni.dynamic.json").read_text()).get(key)
    except (OSError, ValueError):
        return None


def allowed(data: Path, rewind: str) -> bool:
    return bool(configured(data, "siaga_rewind") == rewind)


def answers(source: str) -> bool:
    try:
        output("psql", "-XAtw", "-d", source, "-c", "SELECT 1")
    except NotKept:
        return False
    return True


def wait_in_pause(copies: Copies, source: str) -> None:
    """The end of the pause doesn't end this wait: Siaga first applies spec.discard. The permission doesn't waive the copy."""
    if configured(copies.data, "siaga_paused") is not True:
        return
    rewind = "%s-paused-%x" % (MEMBER, int(time.time()))
    say("the rewind waits, because Siaga is paused. To go on without Siaga: "
        "patronictl edit-config --set siaga_paused=null --set siaga_rewind=%s" % rewind)
    reported = False
    answered = time.monotonic()
    while not allowed(copies.data, rewind):
        reported = reported or copies.publish({WAITING: json.dumps({"id": rewind, "why": "Siaga is paused", "paused": True})})
        if answers(source):
            answered = time.monotonic()
        elif time.monotonic() - answered > SOURCE_SECONDS:
            sys.exit("keep-wal: the source doesn't answer")
        time.sleep(RETRY_SECONDS)
    copies.publish({WAITING: None})


def keep_or_wait(copies: Copies, source: str) -> None:
    rewind = "%s-%x" % (MEMBER, int(time.time()))
    told = ""
    reported = False
    answered = time.monotonic()
    while not allowed(copies.data, rewind):
        began = time.monotonic()
        try:
            starts = own_part(copies.data / "pg_wal", source)
            if starts:
                copies.keep(starts, source)
            return
        except (NotKept, OSError) as failure:
            pause = float(RETRY_SECONDS)
            if answers(source):
                answered = time.monotonic()
                pause = max(pause, min(10 * (answered - began), LONGEST_PAUSE_SECONDS))  # a copy that fails late must not keep the disk busy
                if str(failure) != told:
                    remedy = "see kubectl siaga discard" if REPORTS else "patronictl edit-config --set siaga_rewind=" + rewind
                    say("the rewind waits: %s. To go on without a copy: %s" % (failure, remedy))
                if str(failure) != told or not reported:
                    told = str(failure)
                    first_commit = failure.first_commit if isinstance(failure, DataNotKept) else None
                    reported = copies.publish({WAITING: json.dumps({"id": rewind, "why": told, "firstCommit": first_commit})})
                    pause = pause if reported else RETRY_SECONDS
            elif time.monotonic() - answered > SOURCE_SECONDS:
                sys.exit("keep-wal: the source doesn't answer")
            again = time.monotonic() + pause
            while time.monotonic() < again and not allowed(copies.data, rewind):
                time.sleep(RETRY_SECONDS)
    copies.forgo_data()


def keep(copies: Copies, source: str) -> None:
    try:
        wait_in_pause(copies, source)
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
    """Shows Siaga that the guards run in this Pod."""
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
    options.add_argument("action", choices=["keep", "maintain", "announce", "annotate-end", "check"])
    options.add_argument("--data", default=".", help="PostgreSQL's data folder")
    options.add_argument("--source", help="the connection that pg_rewind is to use")
    options.add_argument("--patroni", help="Patroni's process ID")
    options.add_argument("--end", help="the timeline and the position that log-end.py has read")
    given = options.parse_args()
    copies = Copies(Path(given.data).resolve())
    if given.action == "keep":
        keep(copies, given.source)
    elif given.action == "maintain":
        maintain(copies)
    elif given.action == "announce":
        announce(given.patroni)
    elif given.action == "annotate-end":
        annotate({"siaga.dev/log-end": given.end})
    else:
        check(copies)


if __name__ == "__main__":
    main()
