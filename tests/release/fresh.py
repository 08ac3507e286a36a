"""`make demo` and `make test` as an ordinary user, on a Debian that has nothing but Python, Node.js and make.

The container shares this machine's network and trusts its certificate authorities, because both commands download.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from .machine import CACHE, bootstrap, cached, conclude, copy_source, default_python_hooks, quietly, require

RELEASES = {"12": "bookworm", "13": "trixie"}
PACKAGES = "ca-certificates,libatomic1,make"
USER, SOURCE = "54321:54321", "home/ada/ballot-ledger"
AUTHORITIES = "/etc/ssl/certs/ca-certificates.crt"
INHERITED = ("http_proxy", "https_proxy", "no_proxy", "pip_index_url", "npm_config_registry")
ENTER = f"""
mount --rbind /dev "$0/dev" && mount -t tmpfs none "$0/dev/shm" && mount -t proc none "$0/proc" &&
mount --bind "$1" "$0/home/ada/.cache" && /usr/sbin/chroot --userspec={USER} "$0" sh -c "cd /{SOURCE} && make $2"
"""


def node_hooks():
    """Returns the hooks that install copies of this machine's Node.js and npm."""
    node, npm = (Path(shutil.which(name)).resolve() for name in ("node", "npm"))
    return [
        f'cp {node} "$1/usr/local/bin/node"',
        f'cp --archive {npm.parents[1]} "$1/usr/local/lib/npm"',
        f'ln -s ../lib/npm/bin/{npm.name} "$1/usr/local/bin/npm"',
    ]


def empty_debian(release):
    hooks = [
        *default_python_hooks(),
        *node_hooks(),
        'echo ada:x:54321:54321::/home/ada:/bin/sh >> "$1/etc/passwd"',
        'echo ada:x:54321: >> "$1/etc/group"',
        'mkdir -p "$1/home/ada/.cache"',
    ]
    return cached(f"empty-{release}", repr((PACKAGES, hooks)), lambda root: bootstrap(release, root, PACKAGES, hooks))


def make(root, target):
    """Shows the output as it comes, and returns it with the exit status."""
    (downloads := CACHE / "pip-and-npm").mkdir(exist_ok=True)
    quietly(["chown", "--recursive", USER, downloads, root / "home/ada"])
    environment = {name: value for name, value in os.environ.items() if name.lower() in INHERITED}
    environment |= {"PATH": "/usr/local/bin:/usr/bin:/bin", "HOME": "/home/ada", "LANG": "C.UTF-8"}
    environment |= {"PIP_CERT": AUTHORITIES, "NODE_EXTRA_CA_CERTS": AUTHORITIES}
    environment |= {"npm_config_cache": "/home/ada/.cache/npm"}
    command = ["unshare", "--mount", "--pid", "--kill-child", "sh", "-c", ENTER, root, downloads, target]
    lines = []
    with subprocess.Popen(
        command, env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    ) as process:
        for line in process.stdout:
            print(line, end="", flush=True)
            lines.append(line)
    return process.returncode, "".join(lines)


def install(root, version):
    quietly(["cp", "--archive", empty_debian(RELEASES[version]), root])
    for name in ("/etc/resolv.conf", "/etc/hosts", AUTHORITIES):
        (root / name[1:]).unlink(missing_ok=True)
        shutil.copyfile(name, root / name[1:])
    copy_source(root / SOURCE)


def check(target, version):
    require({"mmdebstrap": "mmdebstrap", "git": "git"})
    with tempfile.TemporaryDirectory(prefix="ballot-fresh-") as folder:
        install(root := Path(folder, "root"), version)
        status, output = make(root, target)
        if status:
            return False
        venv = root / SOURCE / ".venv"
        programs = {path.name for folder in ("bin", "debian/bin") for path in (venv / folder).iterdir()}
        assert (venv / "debian/bin/redis-server").exists(), "Debian's Redis was not unpacked"
        if target == "demo":
            assert not programs & {"pytest", "mypy", "ruff", "playwright"}, "the demo has installed test tools"
            return output.endswith("audit: PASS  lost: 0  double: 0\n")
        assert {"chromium-headless-shell", "shellcheck"} <= programs, "some checks were skipped"
        return True


if __name__ == "__main__":
    sys.exit(conclude("make {} on Debian {}".format(*sys.argv[1:]), lambda: check(*sys.argv[1:])))
