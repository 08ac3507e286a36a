"""Scripts in JavaScript, the second verifier among them, run with Node.js."""

import base64
import json
import subprocess
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[2]
PROGRAM = "node"
TIMEOUT_S = 600


def run(script: str, *arguments: str | Path, data: str | None = None) -> list[Any]:
    """What `script`, a path in the repository, prints: a JSON value a line. Its exit status is 0, 1 or 3."""
    return _printed([str(ROOT / script), *map(str, arguments)], data)


def evaluate(code: str) -> list[Any]:
    """The same of the code of a module, which may import files of the repository as "./web/..."."""
    return _printed(["--input-type=module", "--eval", code])


def _printed(arguments: list[str], data: str | None = None) -> list[Any]:
    command = [PROGRAM, *arguments]
    done = subprocess.run(command, cwd=ROOT, input=data, capture_output=True, text=True, timeout=TIMEOUT_S, check=False)
    assert done.returncode in (0, 1, 3), done.stderr
    return [json.loads(line) for line in done.stdout.splitlines()]


def audits(exports: list[Path], genesis: str = "", organisers: Iterable[str] = ()) -> list[dict[str, Any]]:
    """The reports on several exports, by one process."""
    pin = ["--genesis", genesis] if genesis else []
    pin += [f"--organiser-key={one}" for one in organisers]
    return run("web/protocol/verify.mjs", "--json", *pin, *exports)


def verdict(*exports: Path) -> tuple[int, str]:
    """Returns the second verifier's exit status and last line."""
    command = [PROGRAM, "web/protocol/verify.mjs", *map(str, exports)]
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=TIMEOUT_S, check=False)
    return done.returncode, (done.stdout or done.stderr).splitlines()[-1]


@contextmanager
def running_verifier() -> Iterator[Callable[..., dict[str, Any]]]:
    """A function that gives the second verifier's report on an export. One process serves all its calls."""
    command = [PROGRAM, str(Path(__file__).with_name("verifier.mjs"))]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:

        def verify(export: bytes, genesis_hash: bytes | None, organisers: Iterable[bytes]) -> dict[str, Any]:
            assert process.stdin is not None and process.stdout is not None
            pins = {"genesis": (genesis_hash or b"").hex(), "organisers": [key.hex() for key in organisers]}
            print(json.dumps({"data": base64.b64encode(export).decode(), **pins}), file=process.stdin, flush=True)
            answer = process.stdout.readline()
            assert answer, "the verifier has crashed"
            return dict(json.loads(answer))

        yield verify
