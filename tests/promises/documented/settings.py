"""Finds the variables of a manual that neither a node, nor a command, nor a file for Docker reads."""

import re
from unittest.mock import Mock

from ballot.node.config import read_settings
from tests.promises.documented.breaks import Break
from tests.support.manual import ROOT
from tests.support.source_tree import product_code

_NAME = r"\bBALLOT_[A-Z_]*[A-Z\d]\b"
_ENVIRONMENT = {
    "BALLOT_NODE": "1",
    "BALLOT_DSN": "dbname=ballot",
    "BALLOT_REDIS_URL": "redis://localhost",
    "BALLOT_STATE": "state",
    "BALLOT_OIDC_ISSUER": "https://id.example.org",
    "BALLOT_OIDC_CLIENT": "ours",
}


def _read_by_nodes():
    environment = Mock(wraps=_ENVIRONMENT)
    read_settings(environment)
    return {call.args[0] for call in environment.get.call_args_list}


def _read_by_commands():
    code = "".join(path.read_text() for path in product_code())
    return set(re.findall(rf'(?:envvar=|environ\.get\(|environ\[|^[A-Z_]+ = )"({_NAME})"', code, re.MULTILINE))


def _read_by_deployments():
    files = [*ROOT.glob("*.y*ml"), *(path for path in (ROOT / "deploy").rglob("*") if path.is_file())]
    return {name for file in files for name in re.findall(rf"\$\{{?({_NAME})", file.read_text(errors="ignore"))}


def missing_settings(manual):
    names = _read_by_nodes() | _read_by_commands() | _read_by_deployments()
    for line in manual.lines:
        yield from (Break("setting", name, line) for name in re.findall(_NAME, line) if name not in names)
