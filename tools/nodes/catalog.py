"""The images that the lab's manifests name. Each has the real program, but is not the published image."""
from __future__ import annotations

import os
import platform
import pwd
import re
from pathlib import Path

from layers import REPOSITORY, Image, Layer

ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
SOURCES = REPOSITORY / "src/test/resources/lab/images"
NOBODY = "65534"


def tool(name: str) -> Path:
    return Path(os.environ["SIAGA_" + name])


def pinned(file: str, repository: str) -> list[str]:
    """The name by which a shipped manifest asks for an image. containerd looks it up by its digest."""
    return [repository + "@" + re.findall(re.escape(repository) + r":\S+@(sha256:\w+)", (REPOSITORY / file).read_text())[0]]


def accounts(postgres: int, home: str = "/var/lib/postgresql") -> Layer:
    return Layer(texts={"/etc/passwd": "root:x:0:0::/root:/bin/sh\npostgres:x:%d:%d::%s:/bin/sh\n" % (postgres, postgres, home),
                        "/etc/group": "root:x:0:\npostgres:x:%d:\n" % postgres},
                 folders={home: (postgres, 0o755), "/run/postgresql": (postgres, 0o775)})


DEBIAN = Layer(
    packages=("base-files", "bash", "dash", "coreutils", "diffutils", "findutils", "grep", "sed", "mawk", "tar", "gzip", "hostname",
              "util-linux", "procps", "libc-bin", "openssl", "curl", "python3", "tzdata", "libfaketime", "libnss-wrapper"),
    links={"/usr/bin/awk": "mawk", "/var/run": "/run"},
    folders={"/tmp": (0, 0o1777)})


def postgresql() -> list[Layer]:
    """Debian with Patroni, and PostgreSQL where Debian and Red Hat have it."""
    home, version = tool("POSTGRES"), os.environ["SIAGA_POSTGRES_VERSION"]
    usual = "/usr/lib/postgresql/" + version
    server = (Layer(packages=("postgresql-" + version, "postgresql-client-" + version)) if str(home) == usual
              else Layer(files={str(home): home}, links={usual: str(home)}))
    patroni = tool("PATRONI")
    return [DEBIAN, server, Layer(files={str(patroni): patroni}, links={"/usr/pgsql-" + version: usual} | {
        "/usr/local/bin/" + name: str(patroni / "bin" / name) for name in ("patroni", "patronictl")})]


# Spilo and the images of PostgreSQL and CloudNativePG add PostgreSQL's folder at the end of this.
DEBIAN_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


def database_env() -> dict[str, str]:
    programs = "/usr/lib/postgresql/%s/bin" % os.environ["SIAGA_POSTGRES_VERSION"]
    return {"PATH": DEBIAN_PATH + ":" + programs, "PG_BIN": programs}


def programs(*files: Path) -> Layer:
    return Layer(files={"/usr/local/bin/" + file.name: file for file in files})


def lab_member() -> list[Layer]:
    """Tests read its volumes as this machine's user postgres."""
    return [accounts(pwd.getpwnam("postgres").pw_uid),
            Layer(files={"/opt/lab": SOURCES / "patroni", "/opt/guards": REPOSITORY / "config/guards"})]


def common() -> list[Image]:
    node, kubernetes, database = tool("NODE") / "bin", tool("CONTROLPLANE"), postgresql()
    api = programs(tool("API") / "api")
    busybox = Layer(files={"/bin/busybox": node / "busybox"}, folders={"/tmp": (0, 0o1777)},
                    links={"/bin/" + name: "busybox" for name in ("sh", "cp", "sleep", "cat")})
    return [
        Image(["lab.invalid/pause:lab"], [programs(node / "catatonit")], ["catatonit", "-P"], user=NOBODY),
        Image(["lab.invalid/coredns:lab"], [DEBIAN, programs(kubernetes / "coredns")], ["coredns"]),
        Image(["lab.invalid/web:lab"], [DEBIAN], ["python3", "-m", "http.server", "8080"], user=NOBODY),
        Image(pinned("config/quorum/roles/job.yaml", "docker.io/library/busybox"), [busybox], command=["sh"]),
        # The machine outlives the lab, so nothing has to wait for its disk.
        Image(pinned("config/quorum/roles/job.yaml", "gcr.io/etcd-development/etcd"),
              [Layer(packages=("libc6",), links={"/lib": "usr/lib", "/lib64": "usr/lib64"}),
               programs(*(kubernetes / name for name in ("etcd", "etcdctl", "etcdutl")))], env={"ETCD_UNSAFE_NO_FSYNC": "true"}),
        Image(["ghcr.io/your-organisation/patroni:4.1-pg17"], [*database, accounts(999)], env=database_env()),
        Image(["ghcr.io/your-organisation/pgbouncer:1.18"], [DEBIAN, Layer(packages=("pgbouncer",))], user=NOBODY, env={"PATH": DEBIAN_PATH}),
        Image(["lab.invalid/haproxy:lab"], [DEBIAN, Layer(packages=("haproxy",))], ["/usr/sbin/haproxy", "-db", "-f", "/etc/haproxy/haproxy.cfg"], user=NOBODY),
        Image(["ghcr.io/siaga-dev/lab-patroni:lab"], [*database, *lab_member()], ["/opt/lab/entrypoint"], env=database_env()),
        Image(["ghcr.io/siaga-dev/lab-api:lab"], [DEBIAN, api], ["api"]),
        Image(["ghcr.io/siaga-dev/lab-load:lab"], [DEBIAN, api], ["api", "customers"]),
    ]


def monitoring() -> list[Image]:
    jdk = Path(os.environ["LAB_JDK"])
    jars = [jar for jar in map(Path, os.environ["LAB_CLASSPATH"].split(":"))
            if re.match(r"(greenmail|jakarta\.(mail|activation)|angus-activation|slf4j-api|jackson-(core|databind|annotations))-", jar.name)]
    classes = "dev/siaga/lab/service"
    inbox = Layer(files={"/opt/java/" + part: jdk / part for part in ("bin", "conf", "lib")} | {"/opt/lib/" + jar.name: jar for jar in jars}
                  | {"/opt/classes/" + classes: REPOSITORY / "target/test-classes" / classes})
    return [
        Image(["quay.io/prometheus/prometheus:lab"], [DEBIAN, Layer(packages=("prometheus",))], ["prometheus"], user=NOBODY),
        Image(["quay.io/prometheus/alertmanager:lab"], [DEBIAN, Layer(packages=("prometheus-alertmanager",))],
              ["prometheus-alertmanager"], user=NOBODY),
        Image(["ghcr.io/siaga-dev/lab-inbox:lab"], [DEBIAN, inbox],
              ["/opt/java/bin/java", "-Xmx48m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", "/opt/classes:/opt/lib/*",
               "dev.siaga.lab.service.InboxMain"]),
    ]


def backups() -> list[Image]:
    """The lab's member with pgBackRest and a second PostgreSQL. PATRONI_POSTGRESQL_BIN_DIR says which one runs."""
    earlier = tool("POSTGRES_17")
    more = Layer(packages=("libbz2-1.0", "libgcc-s1", "liblz4-1", "libpq5", "libssh2-1", "libxml2", "libzstd1"),
                 files={"/usr/bin/pgbackrest": tool("PGBACKREST") / "usr/bin/pgbackrest", str(earlier): earlier},
                 links={"/usr/lib/postgresql/17": str(earlier)})
    return [Image(["ghcr.io/siaga-dev/lab-patroni:backups"], [*postgresql(), *lab_member(), more],
                  ["sh", "-c", "PG_BIN=$PATRONI_POSTGRESQL_BIN_DIR exec /opt/lab/entrypoint"], env=database_env())]


def zalando() -> list[Image]:
    """The operator is the real one. Spilo, the pooler and the backup are stand-ins."""
    manifests = "".join((tool("ZALANDO") / "manifests" / name).read_text() for name in ("configmap.yaml", "postgres-operator.yaml"))

    def named(image: str) -> list[str]:
        return re.findall(r"image: \"?([\w./-]+/%s:[\w.-]+)" % image, manifests)[:1]

    pooler = "import socket\nserver = socket.create_server(('', 5432))\nwhile True: server.accept()[0].close()"
    return [
        Image(named("postgres-operator"), [DEBIAN, programs(tool("ZALANDO") / "cmd")], ["cmd"], user="1000"),
        Image(named("spilo-17"), [*postgresql(), accounts(101, "/home/postgres"), Layer(files={"/opt/lab": SOURCES / "spilo"})],
              [str(tool("PATRONI") / "bin/python3"), "/opt/lab/launch.py"], env=database_env()),
        Image(named("pgbouncer"), [DEBIAN], ["python3", "-c", pooler]),
        Image(named("logical-backup"), [DEBIAN], ["sleep", "20"]),
    ]


def percona() -> list[Image]:
    home = tool("PERCONA_OPERATOR")
    scripts = sorted((home / "build/postgres-operator").glob("*.sh"))
    env = database_env() | {"PATH": "/usr/pgsql-%s/bin:%s" % (os.environ["SIAGA_POSTGRES_VERSION"], DEBIAN_PATH)}
    red_hat = Layer(packages=("pgbackrest",),
                    links={"/usr/lib64/libnss_wrapper.so": str(next(Path("/usr/lib").glob("*/libnss_wrapper.so"))),
                           "/usr/lib/locale/en_US.utf8": "C.utf8"})
    return [
        Image(["docker.io/percona/percona-postgresql-operator:2.9.0"],
              [DEBIAN, programs(home / "postgres-operator", home / "pgbackrest", *scripts)], command=["postgres-operator"], user="2"),
        Image(["docker.io/percona/percona-distribution-postgresql:lab"], [*postgresql(), accounts(26), red_hat], user="26", env=env),
    ]


def cloudnativepg() -> list[Image]:
    """The operator is also the instance manager: it copies itself into each database Pod."""
    manager = "operator/manager_" + ARCHITECTURE
    plugin, barman = Layer(files={"/manager": tool("BARMAN_PLUGIN") / "manager"}), tool("BARMAN")
    return [
        Image(["ghcr.io/cloudnative-pg/cloudnative-pg:1.31.0"],
              [DEBIAN, Layer(files={"/" + manager: tool("CLOUDNATIVEPG") / "manager"}, links={"/manager": manager})], ["/manager"], user="65532"),
        # The operator reads PostgreSQL's version from the tag.
        Image(["lab.invalid/postgresql:" + os.environ["SIAGA_POSTGRES_VERSION"]], [*postgresql(), accounts(26)], user="26", env=database_env()),
        # The Barman Cloud plugin, and the sidecar that it adds to each instance. The manifest in its source has these names.
        Image(["ghcr.io/cloudnative-pg/plugin-barman-cloud-testing:main"], [DEBIAN, plugin], ["/manager"], user="10001"),
        Image(["ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar-testing:main"], [DEBIAN, plugin, Layer(files={str(barman): barman}), accounts(26)],
              ["/manager"], user="26", env={"PATH": "%s/bin:%s" % (barman, DEBIAN_PATH)}),
    ]


OPTIONAL = {"monitoring": monitoring, "backups": backups, "zalando": zalando, "percona": percona, "cloudnativepg": cloudnativepg}
