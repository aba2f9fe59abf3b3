#!/usr/bin/env python3
"""Ends a promotion that outlives its lock.

Patroni runs this as postgresql.pre_promote, when it has the leader lock and before it tells PostgreSQL to become primary. PostgreSQL opens
when it has replayed all its log; a long read query or a slow disk delays that without limit, and Patroni doesn't stop it when the lock is lost
meanwhile. So this program stays beside the promotion. It reads the lock as Patroni does, from this city's API server, and stops PostgreSQL at
once when the lock is another's, when it wasn't renewed for --after seconds, whether the API server answers or not, and when the city was told
to stand by meanwhile. It ends when PostgreSQL has opened and Patroni has renewed the lock since: from then on Patroni itself stops a primary in time.

  guard-promotion.py --scope orders-db --data /var/lib/postgresql/data/pgdata --after 10

Where the lock can't be read at all, as with a wrong --scope or without the rights, it says so and lets Patroni promote unguarded: a mistake there
must not keep a city from taking over. So try it once in every member, with --check: then it only says whether it could do its work.
"""
import argparse
import datetime
import http.client
import json
import os
import signal
import socket
import ssl
import struct
import sys
import time

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/"
EVERY = 0.5  # seconds from one look to the next
PATIENCE = 1  # seconds for an answer
IN_PRODUCTION = 6  # as PostgreSQL's control file says it of a database that accepts writes


class Unusable(Exception):
    """What no second try mends."""


def text(path):
    with open(path, encoding="utf-8") as file:
        return file.read()


class City:
    """What this city's API server says of the lock and of Patroni's configuration."""

    def __init__(self, scope, member):
        self.scope = scope
        self.member = member
        try:
            self.namespace = text(ACCOUNT + "namespace").strip()
            trust = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            trust.load_verify_locations(ACCOUNT + "ca.crt")
            host, port = os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"])
        except (OSError, KeyError, ValueError) as e:
            raise Unusable("this isn't a Pod with an account of its own: %r" % e)
        self.server = http.client.HTTPSConnection(host, port, timeout=PATIENCE, context=trust)
        locks = [(self.annotations(kind, lock), kind, lock) for kind, lock in (("endpoints", scope), ("configmaps", scope + "-leader"))]
        known = [one for one in locks if one[0].get("renewTime")]
        if not known:
            raise Unusable("no lock of %s can be read in %s: is --scope right, and may this account read it?" % (scope, self.namespace))
        _, self.kind, self.lock = max(known, key=lambda one: one[0]["renewTime"])  # the other is a leftover

    def annotations(self, kind, name):
        path = "/api/v1/namespaces/%s/%s/%s" % (self.namespace, kind, name)
        try:
            self.server.request("GET", path, headers={"Authorization": "Bearer " + text(ACCOUNT + "token").strip()})
            answer = self.server.getresponse()
            body = answer.read()
        except Exception as e:
            self.server.close()  # the next question opens it again
            if isinstance(e, ssl.SSLCertVerificationError):
                raise Unusable("the API server isn't trusted: %s" % e)
            raise
        if answer.status in (401, 403, 404):
            return {}
        if answer.status != 200:
            raise OSError("the API server answers %d" % answer.status)
        return json.loads(body)["metadata"].get("annotations") or {}

    def renewed(self):
        """When this member renewed its lock last, by its own clock; None when the lock is another's."""
        lock = self.annotations(self.kind, self.lock)
        if lock.get("leader") != self.member:
            return None
        return datetime.datetime.fromisoformat(lock["renewTime"].replace("Z", "+00:00")).timestamp()

    def stands_by(self):
        standby = json.loads(self.annotations(self.kind, self.scope + "-config").get("config") or "{}").get("standby_cluster")
        return bool(standby) and any(standby.get(key) for key in ("host", "port", "restore_command"))


class Database:
    """One run of PostgreSQL: once it was started again, nothing of an earlier promotion is left in it."""

    def __init__(self, folder):
        self.folder = folder
        self.run = self.running()

    def running(self):
        try:
            lines = text(os.path.join(self.folder, "postmaster.pid")).splitlines()
            os.kill(int(lines[0]), 0)
            return int(lines[0]), lines[2]
        except (OSError, ValueError, IndexError):
            return None

    def over(self):
        return self.running() != self.run

    def open(self):
        with open(os.path.join(self.folder, "global", "pg_control"), "rb") as file:
            return struct.unpack("=i", file.read(20)[16:])[0] == IN_PRODUCTION

    def stop(self):
        try:
            os.kill(self.run[0], signal.SIGQUIT)
        except ProcessLookupError:
            pass


def say(words):
    print("guard-promotion: " + words, file=sys.stderr, flush=True)


def guard(city, database, after, renewed):
    ends = time.monotonic() + after - max(0, time.time() - renewed)
    opened = None
    while not database.over():
        why = None
        try:
            last = city.renewed()
            if last is None:
                why = "the lock is another's"
            elif city.stands_by() and not database.open():  # Patroni demotes one that is open, and cleanly
                why = "this city was told to stand by"
            elif last != renewed:
                renewed = last
                ends = time.monotonic() + after - max(0, time.time() - renewed)
        except Exception:  # whatever keeps it from an answer: the time goes on
            pass
        if opened is None and database.open():
            opened = time.time()
        if why is None and opened is not None and renewed > opened:
            return
        if why is None and time.monotonic() > ends:
            why = "the lock wasn't renewed for %d s" % after
        if why is not None:
            say("stopping PostgreSQL in its promotion: " + why)
            database.stop()
        time.sleep(EVERY)


def main():
    options = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    options.add_argument("--scope", required=True, help="the name of the Patroni cluster")
    options.add_argument("--data", required=True, help="PostgreSQL's data folder")
    options.add_argument("--after", required=True, type=int, help="for how many seconds a lock may go without a renewal")
    options.add_argument("--member", default=os.environ.get("POD_NAME") or socket.gethostname(), help="this member's name in Patroni, which is its Pod's")
    options.add_argument("--check", action="store_true", help="say whether it could do its work here, and end")
    given = options.parse_args()
    try:
        city = City(given.scope, given.member)
        database = Database(given.data)
        if database.run is None:
            raise Unusable("no PostgreSQL runs in " + given.data)
        renewed = city.renewed()
    except Unusable as e:
        say("PROMOTIONS ARE NOT GUARDED: %s" % e)
        sys.exit(1 if given.check else 0)
    except (OSError, http.client.HTTPException) as e:
        sys.exit("guard-promotion: the API server doesn't tell who has the lock: %r" % e)
    if given.check:
        say("ready; the lock is %s" % ("another's" if renewed is None else "this member's"))
        return
    if renewed is None:
        sys.exit("guard-promotion: %s doesn't have the lock of %s" % (given.member, given.scope))
    if os.fork() == 0:
        os.setsid()  # Patroni ends what it started; this is to outlive the loss of the lock
        if os.fork() == 0:
            guard(city, database, given.after, renewed)
        os._exit(0)
    os.wait()


if __name__ == "__main__":
    main()
