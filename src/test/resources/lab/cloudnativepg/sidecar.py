"""A trial of a fence for CloudNativePG: it stops a primary whose Lease has expired. Siaga doesn't ship it."""
from __future__ import annotations

import contextlib
import json
import os
import signal
import ssl
import threading
import time
import urllib.request
from datetime import datetime
from pathlib import Path

ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
DATA = Path("/var/lib/postgresql/data/pgdata")
POLL_SECONDS = 0.5
# A new primary took the Lease just before, and the next poll must have time to see that.
START_SECONDS = 2.0


class Lease:
    """The instance manager writes renewTime by the clock of this Node, so the two times can be compared."""

    expires = 0.0

    def poll(self) -> None:
        url = "https://%s:%s/apis/coordination.k8s.io/v1/namespaces/%s/leases/%s" % (
            os.environ["KUBERNETES_SERVICE_HOST"], os.environ["KUBERNETES_SERVICE_PORT"],
            (ACCOUNT / "namespace").read_text(), os.environ["CLUSTER"])
        tls = ssl.create_default_context(cafile=ACCOUNT / "ca.crt")
        while True:
            with contextlib.suppress(OSError, ValueError):
                request = urllib.request.Request(url, headers={"Authorization": "Bearer " + (ACCOUNT / "token").read_text()})
                with urllib.request.urlopen(request, context=tls, timeout=2) as answer:
                    spec = json.load(answer)["spec"]
                if spec.get("holderIdentity") == os.environ["POD"]:
                    self.expires = datetime.fromisoformat(spec["renewTime"]).timestamp() + spec["leaseDurationSeconds"]
            time.sleep(POLL_SECONDS)


def processes(name: str) -> list[int]:
    found = []
    for comm in Path("/proc").glob("[0-9]*/comm"):
        with contextlib.suppress(OSError):
            if comm.read_text().strip() == name:
                found.append(int(comm.parent.name))
    return found


def is_primary() -> bool:
    """A server that only recovers before a rewind has no listen address, which is the sixth line."""
    try:
        listens = bool((DATA / "postmaster.pid").read_text().split("\n")[5].strip())
    except (OSError, IndexError):
        return False
    return listens and not (DATA / "standby.signal").exists() and bool(processes("postgres"))


def main() -> None:
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    lease = Lease()
    threading.Thread(target=lease.poll, daemon=True).start()
    last_not_primary = time.monotonic()
    while True:
        if not is_primary():
            last_not_primary = time.monotonic()
        elif time.time() > lease.expires and time.monotonic() - last_not_primary > START_SECONDS:
            print("The Lease has expired: stopping PostgreSQL.")
            # The instance manager would start PostgreSQL again. A new one waits for the Lease first.
            for pid in processes("manager") + processes("postgres"):
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
        time.sleep(0.1)


if __name__ == "__main__":
    main()
