"""What this version offers to programs, one promise a line.

`python -m tests.promises.offered` prints the lines that no release has promised yet. At a release, they are kept in
tests/data/offered/.
"""

import ast
import inspect
import re
import sys
from importlib import import_module
from pathlib import Path

import click

import ballot
from ballot.cli import main
from ballot.http.app import create_app
from ballot.http.reference import openapi
from tests.support.services import StubLedger, make_deps

PACKAGE = Path(ballot.__file__).parent
FOR_PROGRAMS = {
    "client": """
        __init__ account answers api chair code_file code_keeper committee corrections events files issuing live log
        member organiser personal_link proxies scheme sealed_file taking_part trust trustee vote voter voting_code
        waiting wallet""",
    "ledger/format": """
        __init__ base64url checkpoint entry frame members merkle newer proof receipt recovery rsa succession unpack
        witness""",
    "replay": "receipt",
    "replay/audit": "report run",
    "replay/export": "__init__ answer download login records source",
    "schemes/blind/client": "__init__ ballot board meeting_trustee scheme trustee",
    "schemes/blind/voting": "ballot definition envelope oaep opener primitives shamir signatures trustee",
    "schemes/mixnet/client": "__init__ key key_file reader scheme trustee",
    "schemes/mixnet/voting": "ballots ceremony decryption definition embedding errors group keys mix schnorr shuffle",
    "schemes/open": "client",
    "schemes/open/voting": "ballot definition",
    "voting": "attestation choice roll_leaf tally trustee write_in",
    "voting/counting": """
        __init__ apportionment at_opening borda conditions cumulative heads irv list_outcome list_rules lot majority
        marks meek method motion outcome party_lists result_types schulze score seat_rules stability star stv verdict
        withdrawal words""",
    "voting/seating": "contest decision decision_types editions finishing_order unopposed",
    "voting/further_rounds": "rounds second_round",
    "voting/cryptography": "__init__ ed25519 keycheck",
    "voting/definitions": """
        __init__ attachment decision_rules definition document drafting entering epochs language looks
        meeting moment one_office percentages question unopposed way weight_classes""",
    "voting/drafts": "calling documents draft editing requests",
    "voting/drafts/questions": "as_contests",
}
"""The modules that programs outside the servers use, by folder. A new module is private until it is listed here."""
METHODS = ("get", "put", "post", "patch", "delete")
RECORDS = Path(__file__).parents[1] / "data" / "offered"


def recorded(release=None):
    """Returns what was promised up to and including that release, or by all releases."""
    files = sorted(RECORDS.glob("*.txt"), key=_version)
    if release:
        files = files[: files.index(RECORDS / f"{release}.txt") + 1]
    return {line for file in files for line in file.read_text().splitlines()}


def _version(file):
    """Returns the numbers of a record's version. The oldest record is named after a commit, and has none."""
    return [int(number) for number in file.stem.split(".") if number.isdigit()]


def commands(command=main, path="ballot"):
    yield f"command {path}"
    context = click.Context(command)
    for parameter in command.params:
        if isinstance(parameter, click.Option):
            yield from (f"command {path} {name}" for name in (*parameter.opts, *parameter.secondary_opts))
    if isinstance(command, click.Group):
        for name in command.list_commands(context):
            yield from commands(command.get_command(context, name), f"{path} {name}")


def routes():
    """Every route, with the fields of its query, its request and its answers."""
    document = openapi.document(create_app(make_deps(StubLedger())).described)
    for path, operations in document["paths"].items():
        for method in sorted(set(METHODS) & set(operations)):
            operation, route = operations[method], f"route {method.upper()} {re.sub('{.*?}', '{}', path)}"
            yield route
            yield from (
                f"{route} ?{one['name']}" for one in operation.get("parameters", []) if one.get("in") == "query"
            )
            answers = [("answer", one) for status, one in operation["responses"].items() if status.startswith("2")]
            for side, message in [("request", operation.get("requestBody", {})), *answers]:
                for media, content in message.get("content", {}).items():
                    yield f"{route} {side} {media}"
                    yield from (f"{route} {side} {one}" for one in _fields(document, content.get("schema", {})))


def _fields(document, schema, prefix="", seen=()):
    if not isinstance(schema, dict):
        return
    if (reference := schema.get("$ref")) and reference not in seen:
        named = document["components"]["schemas"][reference.rpartition("/")[2]]
        yield from _fields(document, named, prefix, (*seen, reference))
    for one in (*schema.get("anyOf", ()), *schema.get("oneOf", ()), *schema.get("allOf", ()), schema.get("items")):
        yield from _fields(document, one, prefix, seen)
    for name, inner in schema.get("properties", {}).items():
        yield f"{prefix}.{name}"
        yield from _fields(document, inner, f"{prefix}.{name}", seen)


def settings():
    """Another test holds this page against the settings that a node reads."""
    page = (PACKAGE.parent / "docs/reference/settings.md").read_text()
    return {f"setting {name}" for name in re.findall(r"BALLOT_[A-Z_]*[A-Z]\b", page)}


def javascript():
    folder = PACKAGE / "web" / "protocol"
    for path in folder.rglob("*.mjs"):
        text = path.read_text()
        names = re.findall(r"^export (?:async )?(?:function\*?|class|const|let) (\w+)", text, re.MULTILINE)
        for listed in re.findall(r"^export (?:const )?\{(.*?)\}", text, re.MULTILINE | re.DOTALL):
            names += re.findall(r"(\w+)\s*(?:,|$)", listed)
        yield from (f"javascript {path.relative_to(folder).as_posix()} {name}" for name in names)


def python():
    """Public names, each function and method with its parameters: `name=` may be left out."""
    yield from _exported()
    for path in (PACKAGE / folder / f"{name}.py" for folder, names in FOR_PROGRAMS.items() for name in names.split()):
        name = ".".join(("ballot", *path.relative_to(PACKAGE).with_suffix("").parts)).removesuffix(".__init__")
        module = import_module(name)
        for defined in _defined(ast.parse(path.read_bytes()).body):
            thing = getattr(module, defined.name)
            yield f"python {name}:{defined.name}{_parameters(thing)}"
            for member in _defined(defined.body if isinstance(defined, ast.ClassDef) else []):
                if hasattr(thing, member.name):
                    yield f"python {name}:{defined.name}.{member.name}{_parameters(getattr(thing, member.name))}"


def _exported():
    """Lists what `ballot` itself exports, without the private modules that define it."""
    for name in ballot.__all__:
        kind = getattr(ballot, name)
        yield f"python ballot:{name}{_parameters(kind)}"
        for member, function in inspect.getmembers(kind, inspect.isfunction):
            if not member.startswith("_"):
                yield f"python ballot:{name}.{member}{_parameters(function)}"


def _defined(statements):
    for statement in statements:
        match statement:
            case ast.Assign(targets=targets) if "TypeVar" not in ast.unparse(statement.value):
                found = [ast.alias(one.id) for target in targets for one in ast.walk(target) if hasattr(one, "id")]
            case ast.AnnAssign(target=ast.Name(id=name)):
                found = [ast.alias(name)]
            case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.ClassDef():
                found = [statement]
            case _:
                found = []
        yield from (one for one in found if not one.name.startswith("_"))


def _parameters(thing):
    if not (inspect.isfunction(thing) or inspect.ismethod(thing) or inspect.isclass(thing)):
        return ""
    try:
        parameters = inspect.signature(thing).parameters.values()
    except ValueError:
        return ""
    if any(one.kind is one.POSITIONAL_ONLY for one in parameters):
        return ""
    said = []
    for one in parameters:
        if one.kind is one.KEYWORD_ONLY and "*" not in said:
            said.append("*")
        if one.kind in (one.POSITIONAL_OR_KEYWORD, one.KEYWORD_ONLY):
            said.append(one.name + ("" if one.default is one.empty else "="))
    return f"({', '.join(said)})"


if __name__ == "__main__":
    lines = {*commands(), *routes(), *settings(), *javascript(), *python()}
    sys.stdout.write("".join(f"{line}\n" for line in sorted(lines - recorded())))
