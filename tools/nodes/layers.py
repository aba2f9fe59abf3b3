"""Images, and layers that are made from files of this machine."""
from __future__ import annotations

import functools
import hashlib
import io
import os
import re
import subprocess
import tarfile
from dataclasses import dataclass, field
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[2]
NOT_NEEDED = re.compile(r"/usr/share/(doc|man|info|locale|lintian)/|/(bitcode|include|conda-meta)/|llvmjit|\.a$|/usr/lib/[^/]+/gconv/")


@dataclass(frozen=True)
class Layer:
    """Each key is a path in the image."""

    packages: tuple[str, ...] = ()
    files: dict[str, Path] = field(default_factory=dict)  # or folders
    links: dict[str, str] = field(default_factory=dict)
    texts: dict[str, str] = field(default_factory=dict)
    folders: dict[str, tuple[int, int]] = field(default_factory=dict)  # with their owner and mode

    def made_of(self) -> object:
        return ([installed()[name][0] for name in self.packages], [(path, stamp(file)) for path, file in self.files.items()],
                self.links, self.texts, self.folders)

    def write(self, archive: Path) -> None:
        with tarfile.open(archive, "w") as tar:
            for file in files_of(self.packages):
                tar.add(file, recursive=False, filter=as_root)
            for path, source in self.files.items():
                tar.add(source.resolve(), path, filter=as_root)
            for path, (owner, mode) in self.folders.items():
                tar.addfile(entry(path, type=tarfile.DIRTYPE, uid=owner, gid=owner, mode=mode))
            for path, target in self.links.items():
                tar.addfile(entry(path, type=tarfile.SYMTYPE, linkname=target))
            for path, text in self.texts.items():
                tar.addfile(entry(path, size=len(text.encode()), mode=0o755), io.BytesIO(text.encode()))


@dataclass(frozen=True)
class Image:
    names: list[str]
    layers: list[Layer]
    entrypoint: list[str] = field(default_factory=list)
    command: list[str] = field(default_factory=list)
    user: str = "0"
    env: dict[str, str] = field(default_factory=dict)

    def config(self) -> dict[str, object]:
        env = {"PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/bin", **self.env}
        return {"Entrypoint": self.entrypoint, "Cmd": self.command, "User": self.user, "Env": ["%s=%s" % one for one in env.items()]}

    def made_of(self) -> object:
        return self.names, self.config(), [layer.made_of() for layer in self.layers], stamp(Path(__file__))


def entry(path: str, **fields: object) -> tarfile.TarInfo:
    made = tarfile.TarInfo(path.lstrip("/"))
    for name, value in fields.items():
        setattr(made, name, value)
    return made


def as_root(file: tarfile.TarInfo) -> tarfile.TarInfo | None:
    file.uid = file.gid = 0
    file.mode |= 0o555 if file.mode & 0o100 else 0o444
    return None if NOT_NEEDED.search("/" + file.name) else file


def stamp(file: Path) -> str:
    """What tools/install made has its version in its path. Files of this source tree count by their content, so clones share a store."""
    if not file.is_relative_to(REPOSITORY):
        return str(file)
    parts = sorted(part for part in [file, *file.rglob("*")] if part.is_file())
    return hashlib.sha256(b"".join(part.name.encode() + part.read_bytes() for part in parts)).hexdigest()


@functools.cache
def installed() -> dict[str, tuple[str, list[str]]]:
    """The version of each Debian package, and what it depends on."""
    listed = subprocess.check_output(["dpkg-query", "-W", "-f", "${db:Status-Status}\t${Package}\t${Version}\t${Pre-Depends}, ${Depends}\n"], text=True)
    rows = [line.split("\t") for line in listed.splitlines() if line.startswith("installed")]
    return {name: (name + version, re.findall(r"(?:^|[,|] )([a-z][a-z0-9.+-]+)", needs)) for _, name, version, needs in rows}


def files_of(packages: tuple[str, ...]) -> list[str]:
    """With the libraries that they need, except those for PostgreSQL's JIT compiler and for Perl."""
    wanted = list(packages)
    for package in wanted:
        wanted += [name for name in dict.fromkeys(installed()[package][1])
                   if name in installed() and name not in wanted and re.match(r"lib(?!llvm|perl)|python3|zlib", name)]
    listed = subprocess.check_output(["dpkg-query", "-L", *wanted], text=True).splitlines() if wanted else []
    # /bin and /lib are links, and packages name their files by either path.
    real = {os.path.join(os.path.realpath(os.path.dirname(path)), os.path.basename(path)) for path in listed if path.startswith("/") and path != "/."}
    compiled = {str(file) for path in real if path.endswith(".py") for file in Path(path).parent.glob("__pycache__/%s.*" % Path(path).stem)}
    # ldconfig links a library's name to its newest version, which need not be the package's.
    linked = {os.path.realpath(path) for path in real if ".so." in path}
    return sorted(path for path in real | compiled | linked if os.path.lexists(path))
