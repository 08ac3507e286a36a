"""Follows a section of the contributors' guide in a copy of the repository."""

import re
import shutil
import subprocess
import sys
import textwrap
from pathlib import Path

ROOT = Path(__file__).parents[2]


def follow(guide: str, root: Path) -> None:
    """Each block goes into the file that was named last. A diff adds lines after its first one."""
    for before, language, block in re.findall(r"(.*?)```(\w+)\n(.*?) *```", guide, re.DOTALL):
        path = root / re.findall(r"`([\w/-]+\.(?:py|json|mjs))`", before)[-1]
        text = path.read_text() if path.exists() else ""
        if language == "diff":
            anchor, *added = (line[4:] + "\n" for line in block.splitlines())
            assert text.count(anchor) == 1, f"{path.name} does not have this line once: {anchor}"
            path.write_text(text.replace(anchor, anchor + "".join(added)))
        else:
            path.write_text(text + "\n\n" * bool(text) + textwrap.dedent(block))


def try_section(heading: str, generator: str, check: str, copy: Path) -> None:
    """Makes the section's changes, runs the module `generator`, and then the program `check`, which must succeed."""
    linked = [path.name for path in (ROOT / "ballot").iterdir() if path.is_symlink()]
    for folder in {"ballot", "bench", "docs", "scripts", "tests", *linked}:
        shutil.copytree(ROOT / folder, copy / folder, symlinks=True)
    guide = (ROOT / "docs/develop/contributing.md").read_text()
    follow(guide.partition(f"## {heading}")[2].partition("\n## ")[0], copy)
    # Python looks in the working directory first, and so not at the installed package.
    subprocess.run([sys.executable, "-m", generator], check=True, cwd=copy)
    checked = subprocess.run([sys.executable, "-c", check], capture_output=True, text=True, cwd=copy)
    assert checked.returncode == 0, checked.stdout + checked.stderr
