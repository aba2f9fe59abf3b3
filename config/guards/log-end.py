#!/usr/bin/env python3
"""Tells Siaga where the log of a database ends that was killed, so that it knows to the byte what a failover has cost.

To be asked before Patroni starts, which recovers such a database first; then nobody can tell any more. It prints the configuration that Patroni is
to start with: its own, and the tag siaga_log_end. For a database that was closed, and where anything is in the way, it prints nothing and fails,
so that Patroni starts as ever:

  patroni "$(python3 log-end.py --data /var/lib/postgresql/data/pgdata /etc/patroni || echo /etc/patroni)"

Spilo writes Patroni's configuration itself, from a variable. There, as the container's command:

  S=$(python3 log-end.py --data /home/postgres/pgdata/pgroot/data --spilo) && export SPILO_CONFIGURATION="$S"; exec /bin/sh /launch.sh init

Siaga's fence kills a primary while Patroni runs. It then calls this with --annotate, which writes the position into the Pod's annotation
siaga.dev/log-end.
"""
import argparse
import glob
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time


class Tools:
    """PostgreSQL's own, of the version that the data are of. Together they get so many seconds: Patroni waits."""

    def __init__(self, data, seconds):
        with open(os.path.join(data, "PG_VERSION"), encoding="ascii") as file:
            version = file.read().strip()
        self.folders = glob.glob("/usr/lib/postgresql/%s/bin" % version) + glob.glob("/usr/pgsql-%s/bin" % version) + [os.environ.get("PATH", "")]
        self.ends = time.monotonic() + seconds

    def run(self, name, *arguments):
        program = shutil.which(name, path=os.pathsep.join(self.folders))
        if program is None:
            raise OSError("there is no " + name)
        left = max(0.1, self.ends - time.monotonic())
        return subprocess.run(
            [program, *arguments], env={**os.environ, "LC_ALL": "C"}, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=left, check=False)


def runs(data):
    """Spilo starts Patroni again while PostgreSQL goes on. A postmaster works in its data folder."""
    try:
        with open(os.path.join(data, "postmaster.pid"), encoding="latin-1") as file:
            return os.path.samefile("/proc/%d/cwd" % int(file.readline()), data)
    except (OSError, ValueError):
        return False


def log_end(data, seconds, only_primary):
    if runs(data):
        return None
    tools = Tools(data, seconds)
    control = dict(re.findall(r"^(.+?): +(.+)$", tools.run("pg_controldata", data).stdout, re.MULTILINE))
    state = control["Database cluster state"]
    if state.startswith("shut down") or only_primary and state != "in production":
        return None
    timeline = control["Latest checkpoint's TimeLineID"]
    read = tools.run("pg_waldump", "--path=" + os.path.join(data, "pg_wal"), "--timeline=" + timeline,
                     "--start=" + control["Latest checkpoint's REDO location"], "--stats")
    # The complaint about what comes after the last record names its position last.
    ends = re.findall(r" at ([0-9A-F]+/[0-9A-F]+)", read.stderr)
    return "%s:%s" % (timeline, ends[-1]) if ends else None


def folder(configuration, tags):
    """Patroni reads every file of a folder; these lead to its own, so that it sees their changes."""
    own = os.path.abspath(configuration)
    files = [os.path.join(own, name) for name in os.listdir(own)] if os.path.isdir(own) else [own]
    files = [file for file in files if file.endswith((".yml", ".yaml")) and os.path.isfile(file)]
    if not files:
        raise OSError("no configuration is in " + own)
    made = tempfile.mkdtemp(prefix="patroni-")
    for file in files:
        os.symlink(file, os.path.join(made, os.path.basename(file)))
    with open(os.path.join(made, "zz-log-end.yml"), "w", encoding="ascii") as file:
        json.dump(tags, file)
    return made


def spilo(tags):
    import yaml  # which Patroni needs, too

    given = yaml.safe_load(os.environ.get("SPILO_CONFIGURATION", os.environ.get("PATRONI_CONFIGURATION", ""))) or {}
    given["tags"] = {**(given.get("tags") or {}), **tags["tags"]}
    return json.dumps(given)


def start_keeper(*arguments):
    """Patroni doesn't wait for it."""
    keeper = os.path.join(os.path.dirname(os.path.abspath(__file__)), "keep-wal.py")
    if os.path.isfile(keeper):
        subprocess.Popen([sys.executable, keeper, *arguments], start_new_session=True,
                         stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def main():
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("--data", required=True, help="PostgreSQL's data folder")
    options.add_argument("--seconds", type=float, default=3, help="how long Patroni may wait for it")
    options.add_argument("--spilo", action="store_true", help="print what SPILO_CONFIGURATION is to be")
    options.add_argument("--annotate", action="store_true", help="annotate the Pod with the end of a killed primary's WAL")
    options.add_argument("configuration", nargs="?", default="/etc/patroni", help="Patroni's file or folder")
    given = options.parse_args()
    try:
        if not given.annotate:
            # Copies of WAL from before this start are to be reported again, and removed when they expire.
            start_keeper("maintain", "--data", given.data)
        end = log_end(given.data, given.seconds, given.annotate)
        if end is None:
            sys.exit(1)
        if given.annotate:
            start_keeper("annotate-end", "--end", end)
        else:
            tags = {"tags": {"siaga_log_end": end}}
            print(spilo(tags) if given.spilo else folder(given.configuration, tags))
    except Exception as e:  # whatever it is, Patroni must start
        sys.exit("log-end: what a failover cost won't be known to the byte: %r" % e)


if __name__ == "__main__":
    main()
