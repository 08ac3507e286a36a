"""Finds the project's modules, and what each imports."""

import ast
import shutil
from collections.abc import Iterator
from functools import cache
from importlib.util import resolve_name
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
FOLDERS = ["http", "ledger", "projections", "replay"]
"""The path of an event. They lie at the top, and are linked into ballot/."""
needs_git = pytest.mark.skipif(
    not (shutil.which("git") and (ROOT / ".git").exists()), reason="this needs git, and a clone of the repository"
)


def sources(folder: str) -> list[Path]:
    return sorted((ROOT / folder).rglob("*.py"))


def own_packages() -> list[Path]:
    """The folders that really lie in ballot/, which also has links to the others."""
    inside = (ROOT / "ballot").iterdir()
    return sorted(path for path in inside if (path / "__init__.py").exists() and not path.is_symlink())


def product_code() -> list[Path]:
    own = [*(ROOT / "ballot").glob("*.py"), *(path for folder in own_packages() for path in folder.rglob("*.py"))]
    return sorted(own) + [path for folder in FOLDERS for path in sources(folder)]


@cache
def module_name(path: Path) -> str:
    """The name a file is imported by: `ballot.ledger.client`; a package's `__init__` has the package's own name."""
    parts = path.relative_to(ROOT).with_suffix("").parts
    parts = parts[:-1] if parts[-1] == "__init__" else parts
    return ".".join(parts if parts[0] == "ballot" else ("ballot", *parts))


@cache
def modules() -> dict[str, Path]:
    return {module_name(path): path for path in product_code()}


@cache
def tree(path: Path) -> ast.Module:
    return ast.parse(path.read_bytes(), filename=str(path))


def statements(node: ast.AST) -> Iterator[ast.AST]:
    """Also the nested ones. It skips expressions, which are most of a tree."""
    for field in ("body", "orelse", "finalbody", "handlers", "cases"):
        for inner in getattr(node, field, ()):
            yield inner
            yield from statements(inner)


def base_of(node: ast.ImportFrom, path: Path) -> str:
    """The absolute module a `from … import` names, dots resolved against the file's own package."""
    package = module_name(path) if path.name == "__init__.py" else module_name(path).rpartition(".")[0]
    return resolve_name("." * node.level + (node.module or ""), package)


def imports_in(node: ast.AST, path: Path) -> Iterator[str]:
    if isinstance(node, ast.Import):
        yield from (alias.name for alias in node.names)
    elif isinstance(node, ast.ImportFrom):
        base = base_of(node, path)
        for alias in node.names:
            inner = f"{base}.{alias.name}"
            is_module = inner in modules() or inner in {f"ballot.{folder}" for folder in FOLDERS}
            yield inner if is_module else base


@cache
def imported(path: Path) -> set[str]:
    """Every module a file imports, at any depth of nesting, as absolute names."""
    return {name for node in statements(tree(path)) for name in imports_in(node, path)}
