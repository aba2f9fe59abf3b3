#!/usr/bin/env python3
"""Stands in for the Spilo image: turns the variables that Zalando's operator gives its Pods into Patroni's configuration, and runs Patroni.

What is configured is what Spilo 4 configures, as far as a failover meets it: where Patroni keeps its state, labels, timing, accounts, who may sign in.
What makes PostgreSQL small and quick on the lab's machine comes last.
"""
import json
import os
import pwd
import shutil
import signal
import subprocess
import time

import yaml

HOME = "/home/postgres"
PROGRAMS = "/usr/lib/postgresql/%s/bin" % os.environ["PGVERSION"]


def of(name, otherwise=None):
    return os.environ.get(name) or otherwise


def merged(theirs, ours):
    """What people set wins, key by key; a list counts as a whole."""
    if not isinstance(theirs, dict) or not isinstance(ours, dict):
        return ours if theirs is None else theirs
    return {key: merged(theirs.get(key), ours.get(key)) for key in {**ours, **theirs}}


def kubernetes():
    store = {
        "namespace": of("POD_NAMESPACE", "default"),
        "scope_label": of("KUBERNETES_SCOPE_LABEL", "version"),
        "role_label": of("KUBERNETES_ROLE_LABEL", "spilo-role"),
        "labels": json.loads(of("KUBERNETES_LABELS", '{"application": "spilo"}')),
        "leader_label_value": of("KUBERNETES_LEADER_LABEL_VALUE", "master"),
        "standby_leader_label_value": of("KUBERNETES_STANDBY_LEADER_LABEL_VALUE", "master"),
        "bootstrap_labels": json.loads(of("KUBERNETES_BOOTSTRAP_LABELS", "{}")),
        "bypass_api_service": of("KUBERNETES_BYPASS_API_SERVICE", "true") == "true",
    }
    if not of("KUBERNETES_USE_CONFIGMAPS"):
        store.update(use_endpoints=True, pod_ip=of("POD_IP"), ports=[{"port": 5432, "name": "postgresql"}])
    return store


def dynamic():
    settings = {
        "ttl": 30,
        "loop_wait": 10,
        "retry_timeout": 10,
        "maximum_lag_on_failover": 33554432,
        "postgresql": {
            "use_pg_rewind": True,
            "use_slots": True,
            "parameters": {
                "archive_mode": "on",
                "wal_level": "hot_standby",
                "wal_log_hints": "on",
                "max_wal_senders": 10,
                "max_connections": 100,
                "max_replication_slots": 10,
                "hot_standby": "on",
            },
        },
    }
    if of("STANDBY_HOST"):
        settings["standby_cluster"] = {
            "create_replica_methods": ["basebackup_fast_xlog"],
            "host": of("STANDBY_HOST"),
            "port": int(of("STANDBY_PORT", "5432")),
        }
    return settings


def sign_in(standby):
    plain = "host    all all all md5" if of("ALLOW_NOSSL") else "hostnossl all all all reject"
    replicas = "host" if of("ALLOW_NOSSL") else "hostssl"
    return [
        "local all all trust",
        "host all all 127.0.0.1/32 md5",
        "%s replication %s all md5" % (replicas, standby),
        plain,
        "hostssl all all all md5",
    ]


def configuration():
    address, standby = of("POD_IP"), of("PGUSER_STANDBY", "standby")
    return {
        "scope": os.environ["SCOPE"],
        "name": os.environ["HOSTNAME"],
        "kubernetes": kubernetes(),
        "restapi": {"listen": ":8008", "connect_address": address + ":8008"},
        "bootstrap": {
            "dcs": dynamic(),
            "initdb": [{"encoding": "UTF8"}, {"locale": "C.UTF-8"}, "data-checksums"],
            "post_init": "%s/post-init %s" % (HOME, PROGRAMS),
        },
        "postgresql": {
            "listen": "*:5432",
            "connect_address": address + ":5432",
            "data_dir": os.environ["PGROOT"] + "/data",
            "bin_dir": PROGRAMS,
            "pgpass": HOME + "/pgpass",
            "use_unix_socket": True,
            "authentication": {
                "superuser": {"username": of("PGUSER_SUPERUSER", "postgres"), "password": os.environ["PGPASSWORD_SUPERUSER"]},
                "replication": {"username": standby, "password": os.environ["PGPASSWORD_STANDBY"]},
            },
            "create_replica_methods": ["basebackup_fast_xlog"],
            "basebackup_fast_xlog": {"command": "%s/basebackup %s" % (HOME, PROGRAMS), "retries": 2},
            "pg_hba": sign_in(standby),
            "parameters": {
                "archive_command": "/bin/true",
                "ssl": "on",
                "ssl_cert_file": HOME + "/server.crt",
                "ssl_key_file": HOME + "/server.key",
                "unix_socket_directories": HOME,
            },
        },
    }


def for_the_lab(config):
    """What is written survives the death of its process, not of the machine, and the machine outlives the lab."""
    config["bootstrap"]["initdb"].append("no-sync")
    config["postgresql"]["parameters"].update(
        fsync="off",
        shared_buffers="16MB",
        maintenance_work_mem="16MB",
        wal_receiver_timeout="5s",
        wal_sender_timeout="5s",
        wal_retrieve_retry_interval="1s",
        tcp_keepalives_idle=5,
        tcp_keepalives_interval=2,
        tcp_keepalives_count=3,
    )
    return config


def prepare():
    """A certificate of its own, as Spilo makes one, and what PostgreSQL's user can't read where it lies."""
    subprocess.run(
        ["openssl", "req", "-new", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-subj", "/CN=spilo.lab"]
        + ["-config", "/dev/null", "-keyout", HOME + "/server.key", "-out", HOME + "/server.crt"],
        check=True,
    )
    for script in ("basebackup", "post-init"):
        shutil.copy(os.path.join(os.path.dirname(__file__), script), HOME)
    os.makedirs(os.environ["PGROOT"], exist_ok=True)


def supervise(command):
    """As runit does in Spilo: the container outlives Patroni, so PostgreSQL goes on writing after Patroni has crashed."""

    def stop(*_):
        patroni.terminate()
        try:
            os.waitpid(patroni.pid, 0)
        except ChildProcessError:
            pass
        os._exit(0)

    # Spilo passes on only a few variables, so that Patroni's scripts can't leak a password.
    kept = ("KUBERNETES_SERVICE_", "KUBERNETES_PORT", "POD_IP", "POD_NAMESPACE", "HOSTNAME", "PATH", "HOME", "LC_ALL")
    environment = {name: value for name, value in os.environ.items() if name.startswith(kept)}
    signal.signal(signal.SIGTERM, stop)
    while True:
        patroni = subprocess.Popen(command, env=environment)
        while os.wait()[0] != patroni.pid:
            pass  # the first process of a container also reaps orphans
        time.sleep(30)


def main():
    os.umask(0o077)
    os.makedirs(HOME, mode=0o755, exist_ok=True)
    prepare()
    config = for_the_lab(merged(json.loads(of("SPILO_CONFIGURATION", "{}")), configuration()))
    with open(HOME + "/postgres.yml", "w", encoding="utf-8") as file:
        yaml.safe_dump(config, file)
    user = pwd.getpwnam("postgres")
    for name in [HOME, os.environ["PGROOT"]] + [os.path.join(HOME, name) for name in os.listdir(HOME) if name != "pgdata"]:
        os.chown(name, user.pw_uid, user.pw_gid)
    os.environ["HOME"] = HOME
    become = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"]
    supervise(become + ["patroni", HOME + "/postgres.yml"])


if __name__ == "__main__":
    main()
