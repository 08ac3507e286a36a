"""Puts a page with everything it needs into one HTML file, which people can save, compare by its hash, and open from a
disk.

The same pages and addresses give the same bytes. Modules become functions in one script, and the file's own policy
allows only this script. Only the forms of `import` and `export` that `web/` uses are understood; others are refused.
"""

import json
import re
from base64 import b64encode
from collections.abc import Collection, Sequence
from hashlib import sha256
from pathlib import Path, PurePosixPath
from posixpath import normpath
from urllib.parse import urlsplit

from .recoveries import with_recoveries

_IMPORT = re.compile(r'^import (?:\* as (?P<all>\w+)|\{(?P<names>[^}]*)\}) from "(?P<path>[^"]+)";$', re.M)
_RUN = re.compile(r'^import "(?P<path>[^"]+)";$', re.M)
_PASSED_ON = re.compile(r'^export \{(?P<names>[^}]*)\} from "(?P<path>[^"]+)";$', re.M)
_LIST = re.compile(r"(?:^|(?<=[;}]))export ?\{(?P<names>[^}]*)\};?$", re.M)
_DECLARED = re.compile(
    r"^export (?=(?:async )?(?:const|var|class|function\*?) (?:(?P<name>\w+)|\[(?P<names>[\w, ]+)\]))", re.M
)
_LATER = re.compile(r"/\*\*\s.*?\*/|\bimport\(\s*(?P<path>([\"'`]).*?\2)[\s,]*\)", re.S)
"""A lazy import. JSDoc is matched too, without a `path`, so that the imports of types in it are passed over."""
_PATH = re.compile(r'"(?P<path>[^"]+)"')
_PATH_BY_NAME = re.compile(r"`(?P<before>[\w./-]+)/(?P<name>\$\{\w+\})/(?P<after>[\w./-]+)`")
"""A path whose folder is chosen when the page runs. The module is packed from every folder that has it."""
_LEFT = re.compile(r"^(?:import|export)\b(?! let ).*", re.M)
_LINK = re.compile(r' *<link rel="(?P<rel>\w+)" href="(?P<href>[^"]+)" />\n')
_SCRIPT = re.compile(r' *<script type="module" src="(?P<src>[^"]+)"></script>\n')
_AHEAD = re.compile(r' *<script type="module" async .*\n')
"""A module that loads early. In one file there is no earlier."""

_NOWHERE = "'none'"
_LOADER = """const $loaded = new Map();
const $load = (name) => $loaded.get(name) ?? $loaded.set(name, $modules[name]()).get(name);
"""
"""Its names begin with $, so that those of no module hide them."""


class PackError(ValueError):
    """The page uses something that cannot go into one file."""


class _Modules:
    """Modules as functions, by their paths in `web/`. Each comes after those that it imports."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self.functions: dict[str, str] = {}
        self._exports: dict[str, set[str]] = {}
        self._open: list[str] = []
        self._later: list[str] = []

    def add_page(self, main: str) -> None:
        """A module that is imported with `import()` runs later, so it may itself import the one that asks for it."""
        self._later.append(main)
        while self._later:
            self.add(self._later.pop(0))

    def add(self, path: str) -> str:
        """Adds a module and those that it imports. Returns `path`. Raises PackError."""
        if path in self._open:
            raise PackError(f"modules import each other: {' '.join([*self._open, path])}")
        if path not in self.functions:
            self._open.append(path)
            self.functions[path] = self._function(path, (self._folder / path).read_text("utf-8"))
            self._open.pop()
        return path

    def _function(self, path: str, code: str) -> str:
        given: dict[str, str] = {}

        def beside(other: str) -> str:
            return self.add(normpath(PurePosixPath(path).parent / other))

        def later(found: re.Match[str]) -> str:
            return self._load_later(path, found["path"]) if found["path"] else found[0]

        def taken(found: re.Match[str]) -> str:
            source = beside(found["path"])
            names = found["all"] or f"{{ {self._taken(source, found['names'])} }}"
            return f'const {names} = await $load("{source}");'

        def passed_on(found: re.Match[str]) -> str:
            source = beside(found["path"])
            self._taken(source, found["names"])
            given.update((shown, f'(await $load("{source}")).{name}') for name, shown in _pairs(found["names"]))
            return ""

        def listed(found: re.Match[str]) -> str:
            given.update((shown, name) for name, shown in _pairs(found["names"]))
            return ""

        code = _RUN.sub(lambda found: f'await $load("{beside(found["path"])}");', code)
        code = _LIST.sub(listed, _PASSED_ON.sub(passed_on, _IMPORT.sub(taken, code)))
        declared = [found["name"] or found["names"] for found in _DECLARED.finditer(code)]
        given.update(_pairs(", ".join(declared)))
        code = _LATER.sub(later, _DECLARED.sub("", code))
        if left := _LEFT.search(code):
            raise PackError(f"{path}: {left[0]}")
        self._exports[path] = set(given)
        answer = ", ".join(f"{shown}: {name}" for shown, name in given.items())
        # An importer would not see a value that changes after it was exported.
        return f"async () => {{\n{code.replace('export let ', 'let ')}\nreturn {{ {answer} }};\n}}"

    def _load_later(self, importer: str, argument: str) -> str:
        """Notes the modules that `import(argument)` may load, and returns the code in its place. Raises PackError."""
        folder = PurePosixPath(importer).parent
        if match := _PATH.fullmatch(argument):
            path = normpath(folder / match["path"])
            self._later.append(path)
            return f'$load("{path}")'
        if match := _PATH_BY_NAME.fullmatch(argument):
            before = normpath(folder / match["before"])
            modules = self._folder.glob(f"{before}/*/{match['after']}")
            self._later += sorted(module.relative_to(self._folder).as_posix() for module in modules)
            return f"$load(`{before}/{match['name']}/{match['after']}`)"
        raise PackError(f"{importer}: import({argument})")

    def _taken(self, source: str, names: str) -> str:
        pairs = _pairs(names)
        if missing := {name for name, _ in pairs} - self._exports[source]:
            raise PackError(f"{source} has no lasting {', '.join(sorted(missing))}")
        return ", ".join(f"{name}: {own}" for name, own in pairs)


def _pairs(names: str) -> list[tuple[str, str]]:
    """`a, b as c` as [(a, a), (b, c)]."""
    parts = [name.split(" as ") for name in map(str.strip, names.split(",")) if name]
    return [(part[0], part[-1]) for part in parts]


def single_file(folder: Path, page: str, nodes: Sequence[str], recoveries: Collection[bytes] = ()) -> bytes:
    """The page in this folder of `web/`, such as "vote", for the nodes at these addresses. Raises PackError."""
    index = with_recoveries((folder / page / "index.html").read_text("utf-8"), recoveries)
    links = [(found["rel"], _place(page, found["href"])) for found in _LINK.finditer(index)]
    source = _SCRIPT.search(index)
    assert source, "every page begins with a module"
    script = _script(folder, _place(page, source["src"]))
    style = "".join((folder / path).read_text("utf-8") for rel, path in links if rel == "stylesheet")
    if "@import" in style or "</" in style:
        raise PackError("a style sheet that cannot stand in a page")
    icon = next(b64encode((folder / path).read_bytes()).decode() for rel, path in links if rel == "icon")
    origins = [f"{parts.scheme}://{parts.netloc}" for parts in map(urlsplit, nodes)]
    head = (
        f'    <meta http-equiv="Content-Security-Policy" content="{_policy(script, style, origins)}" />\n'
        f'    <base href="{origins[0]}/" />\n'
        f'    <meta name="nodes" content="{" ".join(origins)}" />\n'
        f'    <link rel="icon" href="data:image/svg+xml;base64,{icon}" />\n'
        f"    <style>{style}</style>\n"
        f'    <script type="application/json" id="messages">{_messages(folder, script)}</script>\n'
        f'    <script type="module">{script}</script>\n'
    )
    start, end = '    <meta charset="utf-8" />\n', _AHEAD.sub("", _SCRIPT.sub("", _LINK.sub("", index)))
    return end.replace(start, start + head).encode()


def filled_page(folder: Path, main: str, style_sheet: str, data: object) -> bytes:
    """A page that is only this module, and talks to nobody. It finds `data` in the element with that id."""
    script, style = _script(folder, main), (folder / style_sheet).read_text("utf-8")
    return (
        '<!doctype html>\n<html lang="en"><head><meta charset="utf-8" />\n'
        f'<meta http-equiv="Content-Security-Policy" content="{_policy(script, style, [])}" />\n'
        f"<style>{style}</style>\n"
        f'<script type="application/json" id="data">{_json(data)}</script>\n'
        f'<script type="application/json" id="messages">{_messages(folder, script)}</script>\n'
        f'<script type="module">{script}</script>\n</head><body></body></html>\n'
    ).encode()


def _place(page: str, address: str) -> str:
    """The file in `web/` for an address in a page."""
    return address[1:] if address.startswith("/") else f"{page}/{address}"


def _script(folder: Path, main: str) -> str:
    modules = _Modules(folder)
    modules.add_page(main)
    functions = "".join(f'"{path}": {code},\n' for path, code in modules.functions.items())
    script = f'\n{_LOADER}const $modules = {{\n{functions}}};\nawait $load("{main}");\n'
    # These would end the script. They stand only in texts and patterns, where the escape means the same.
    return re.sub(r"<(?=/script|!--)", r"\\x3c", script, flags=re.I)


def _messages(folder: Path, script: str) -> str:
    """The texts of every area that the script names, in all languages, by "LANGUAGE/AREA"."""
    files = sorted(file for file in folder.glob("ui/messages/*/*.json") if f'"{file.stem}"' in script)
    words = {f"{file.parent.name}/{file.stem}": json.loads(file.read_text("utf-8")) for file in files}
    return _json(words)


def _json(value: object) -> str:
    return json.dumps(value, ensure_ascii=False, separators=(",", ":")).replace("<", "\\u003c")


def _policy(script: str, style: str, origins: Sequence[str]) -> str:
    def only(text: str) -> str:
        return f"'sha256-{b64encode(sha256(text.encode()).digest()).decode()}'"

    return "; ".join(
        (
            "default-src 'none'",
            f"script-src {only(script)}",
            f"style-src {only(style)}",
            "img-src data: blob:",
            f"connect-src {' '.join(origins) or _NOWHERE}",
            f"base-uri {origins[0] if origins else _NOWHERE}",
            "form-action 'none'",
            "require-trusted-types-for 'script'",
            "trusted-types lit-html",
        )
    )
