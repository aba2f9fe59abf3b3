"""Offers PostgreSQL's Unix socket to the fencing agent, in the volume that the two containers share.

It runs as PostgreSQL's own user. So peer authentication works whatever user the agent is, and wherever the image keeps
its socket. The launcher starts it with each run of PostgreSQL, and ends it with that run.
"""

import contextlib
import functools
import os
import select
import socket
import sys
import threading


@functools.lru_cache(maxsize=None)
def own_socket(data: str) -> str:
    """It is remembered, because the data volume may stall later."""
    with open(os.path.join(data, "postmaster.pid"), encoding="utf-8") as file:
        port, folder = file.read().split("\n")[3:5]
    if not folder:
        raise ValueError("PostgreSQL has no Unix socket yet")
    return os.path.join(data, folder, ".s.PGSQL." + port)


def relay(agent: socket.socket, data: str) -> None:
    with agent, socket.socket(socket.AF_UNIX) as postgres:
        try:
            postgres.connect(own_socket(data))
        except (OSError, ValueError):
            own_socket.cache_clear()
            return
        with contextlib.suppress(OSError):
            while True:
                for source in select.select([agent, postgres], [], [])[0]:
                    chunk = source.recv(65536)
                    if not chunk:
                        return
                    (postgres if source is agent else agent).sendall(chunk)


def main(state: str, data: str) -> None:
    os.chdir(state)
    with contextlib.suppress(FileNotFoundError):
        os.unlink("socket")
    listener = socket.socket(socket.AF_UNIX)
    listener.bind("socket")
    os.chmod("socket", 0o666)
    listener.listen()
    while True:
        threading.Thread(target=relay, args=(listener.accept()[0], data), daemon=True).start()


if __name__ == "__main__":
    main(sys.argv[1], os.path.abspath(sys.argv[2]))
