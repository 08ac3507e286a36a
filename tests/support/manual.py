"""Reads the code that a version of the user's manual shows."""

import json
import re
import subprocess
import tarfile
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from tests.support.api.schemas import api_document, violations

ROOT = Path(__file__).parents[2]
PARTS = ("README.md", "docs/guide", "docs/run", "docs/reference", "packages/client/README.md", "examples")
_BLOCK = re.compile(r"```(\w*)\n(.*?)```", re.DOTALL)


def code_blocks(text, language):
    return [block for kind, block in _BLOCK.findall(text) if kind == language]


def code_spans(text):
    """Lists what stands between backticks outside the blocks."""
    return [" ".join(span.split()) for span in re.findall(r"`([^`]+)`", _BLOCK.sub("", text))]


def parameters_of(operation):
    """Returns the names of its parameters, including those that many operations share."""
    shared = api_document()["components"]["parameters"]
    return {
        (shared[parameter["$ref"].rpartition("/")[2]] if "$ref" in parameter else parameter)["name"]
        for parameter in operation.get("parameters", ())
    }


def faults_of_request(example):
    """Lists the parameters and the fields of an `http` block that do not fit its route."""
    head, _, body = example.partition("\n\n")
    method, address, *_ = head.split()
    path, _, query = address.replace("{id}", "{election}").partition("?")
    operation = api_document()["paths"][path][method.lower()]
    faults = [name for name in re.findall(r"(\w+)=", query) if name not in parameters_of(operation)]
    if body:
        faults += violations(operation["requestBody"]["content"]["application/json"]["schema"], json.loads(body))
    return faults


@dataclass
class Manual:
    """The pages and the examples for users, in a folder that is laid out like the repository."""

    root: Path = ROOT

    @classmethod
    def of_release(cls, revision, folder):
        """Takes them from the git history into the folder."""
        command = ["git", "-C", ROOT, "archive", revision, "--", *PARTS]
        with (
            subprocess.Popen(command, stdout=subprocess.PIPE) as git,
            tarfile.open(fileobj=git.stdout, mode="r|") as files,
        ):
            files.extractall(folder)
        return cls(folder)

    def page(self, path):
        return (self.root / path).read_text()

    def _texts(self, pattern):
        return [file.read_text() for part in PARTS for file in self._files(part) if file.match(pattern)]

    def _files(self, part):
        path = self.root / part
        return sorted(path.rglob("*")) if path.is_dir() else [path] * path.exists()

    @cached_property
    def _pages(self):
        return self._texts("*.md")

    def blocks(self, *languages):
        return [block for page in self._pages for language in languages for block in code_blocks(page, language)]

    @cached_property
    def python(self):
        return [*self.blocks("python"), *self._texts("*.py")]

    @cached_property
    def javascript(self):
        return [*self.blocks("js", "ts"), *self._texts("*.mjs")]

    @cached_property
    def spans(self):
        return [span for page in self._pages for span in code_spans(page)]

    @cached_property
    def lines(self):
        """Every span, and every line of a block. A line that ends in a backslash is joined with the next."""
        blocks = (block.replace("\\\n", " ") for page in self._pages for _, block in _BLOCK.findall(page))
        return [*self.spans, *(line for block in blocks for line in block.splitlines())]
