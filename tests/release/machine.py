"""What the container tests need of this machine: root, some programs, cached downloads and a private network."""

import ctypes
import hashlib
import os
import platform
import shutil
import ssl
import subprocess
import sys
import time
from pathlib import Path

ROOT = Path(__file__).parents[2]
CACHE = Path("/var/cache/ballot-tests")
"""Delete it to test with Debian's newest packages."""
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
NOT_RUN = 77
"""The exit status of a check that could not run, as in Automake and Meson."""
STARTED = time.monotonic()
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000


class CannotRun(Exception):
    """This machine lacks something that the check needs. The message says what."""


def say(text):
    print(f"{time.monotonic() - STARTED:7.1f} s  {text}", flush=True)


def conclude(name, check):
    """Runs `check`, which returns whether it passed, prints the verdict and returns the exit status."""
    try:
        passed = check()
    except CannotRun as error:
        print(f"{name}: NOT RUN: {error}")
        return NOT_RUN
    print(f"{name}: {'PASS' if passed else 'FAIL'}")
    return 0 if passed else 1


def require(packages):
    """Raises CannotRun unless we are root and have these programs. Each is mapped to its Debian package."""
    os.environ["PATH"] += f":{PATH}"
    if missing := sorted({package for program, package in packages.items() if not shutil.which(program)}):
        raise CannotRun(f"on Debian, apt-get install {' '.join(missing)}")
    if os.geteuid():
        raise CannotRun("only root can start containers")


def quietly(command, **options):
    """Shows the command's output only if it fails."""
    done = subprocess.run(
        command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", **options
    )
    if done.returncode:
        raise RuntimeError(f"{command[0]} failed:\n{done.stdout[-3000:]}")


def cached(name, key, make):
    """The folder that `make` has filled, now or in an earlier run with the same `key`."""
    folder = CACHE / f"{name}-{hashlib.sha256(key.encode()).hexdigest()[:12]}"
    if not folder.exists():
        say(f"downloading into {folder}")
        unfinished = folder.with_suffix(".part")
        shutil.rmtree(unfinished, ignore_errors=True)
        unfinished.mkdir(parents=True)
        make(unfinished)
        unfinished.rename(folder)
    return folder


def bootstrap(release, target, packages, hooks=(), options=()):
    """Installs a minimal Debian with `packages` into a folder or a tar file, with this machine's apt proxy."""
    settings = subprocess.check_output(["apt-config", "dump"], text=True).splitlines()
    inherited = [line for line in settings if line.startswith(("Acquire::Check-", "Acquire::http::Proxy"))]
    command = ["mmdebstrap", "--quiet", "--variant=apt", f"--include={packages}", *options]
    command += [f"--aptopt={line}" for line in inherited] + [f"--customize-hook={hook}" for hook in hooks]
    quietly([*command, release, str(target)])


def python_hooks():
    """Returns the hooks for `bootstrap` that install a copy of the running Python. Debian's own is too old."""
    prefix = Path(sys.base_prefix).resolve()
    if prefix in (Path("/usr"), Path("/usr/local")):
        raise CannotRun(
            "the containers get a copy of this Python, so it needs a folder of its own, such as /opt/python"
        )
    name = f"python3.{sys.version_info.minor}"
    hooks = [f'mkdir -p "$1{prefix}" && cp --archive {prefix}/. "$1{prefix}" # {platform.python_version()}']
    hooks += [f'ln -s {prefix}/bin/{name} "$1/usr/local/bin/{name}"']
    # Some builds bring their own certificate authorities, and the tests add theirs to the system's.
    if Path(authorities := ssl.get_default_verify_paths().openssl_cafile).is_relative_to(prefix):
        hooks += [f'ln -sf /etc/ssl/certs/ca-certificates.crt "$1{authorities}"']
    return hooks


def default_python_hooks():
    """Returns the hooks that also make it `python3`, as in the official image."""
    return [*python_hooks(), f'ln -s python3.{sys.version_info.minor} "$1/usr/local/bin/python3"']


def wheels(requirements):
    """A folder with the wheels of a file of hashed requirements, and with setuptools."""

    def download(folder):
        pip = [sys.executable, "-m", "pip", "download", "--quiet", "--dest", str(folder), "--only-binary", ":all:"]
        quietly([*pip, "--no-deps", "--requirement", str(requirements)])
        quietly([*pip, "--constraint", str(ROOT / "constraints.txt"), "setuptools", "wheel"])

    return cached(f"wheels3{sys.version_info.minor}", requirements.read_text(), download)


def copy_source(target, revision=""):
    """Copies this folder without what git ignores, as it is now or as it was at a commit."""
    target.mkdir(parents=True, exist_ok=True)
    working = "git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T -"
    script = f"""{'git archive "$2"' if revision else working} | tar -x -C "$1" """
    subprocess.run(["bash", "-o", "pipefail", "-c", script, "-", target, revision], cwd=ROOT, check=True)


def isolate():
    """From now on, this thread and what it starts have their own mounts, an empty /run and only a loopback."""
    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNS | CLONE_NEWNET):
        raise CannotRun(f"no namespace can be made here: {os.strerror(ctypes.get_errno())}")
    quietly(["mount", "--make-rprivate", "/"])
    quietly(["mount", "-t", "tmpfs", "none", "/run"])
    quietly(["ip", "link", "set", "lo", "up"])
