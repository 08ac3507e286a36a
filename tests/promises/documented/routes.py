"""Finds the routes, query parameters and requests of a manual that the API does not take."""

import re

from tests.promises.documented.breaks import Break
from tests.support.api.schemas import api_document
from tests.support.manual import faults_of_request, parameters_of

OF_MAIL_SERVERS = "?oauth="
_METHOD = "GET|POST|PUT|PATCH|DELETE"
_WHOLE = re.compile(rf"(?:\b({_METHOD}) \"?[^\s/]*?)?(?:/api|\$API)(/[^\s\"'?;)|>]+)(\?[^\s\"']*)?")
_SHORTENED = re.compile(rf"(?:({_METHOD}) |(?=…/))…?/?([\w/{{}}-]*)(\?\S*)?")
_DRILL = re.compile(r"(?<=/drills/).+")
_PLACEHOLDER = re.compile(r"\{.*\}|\$.*|[A-Z\d]+|\*")


def _operations(method, pattern):
    """Lists the operations whose path fits the pattern, with this method or with any."""
    return [
        operation
        for path, item in api_document()["paths"].items()
        if re.fullmatch(pattern, path)
        for verb, operation in item.items()
        if method in (None, verb.upper())
    ]


def _path_pattern(path):
    segments = path.strip("/").split("/")
    return "/".join("[^/]+" if _PLACEHOLDER.fullmatch(segment) else re.escape(segment) for segment in segments)


def _route_name(path):
    """Returns the part of the path after its last placeholder, or else the last part before one."""
    marked = "".join(
        "\n" if _PLACEHOLDER.fullmatch(segment) else f"/{segment}" for segment in path.strip("/").split("/")
    )
    return marked.split()[-1]


def _mentions(manual):
    """Yields the method, path, pattern of the whole path and query of each route, and the line that shows it."""
    for line in manual.lines:
        for match in _WHOLE.finditer(line):
            method, path, query = match.groups()
            if not re.search(r"https://(?!\S*example)\S*$", line[: match.start(2)]):  # Not another service's API.
                below = "(/.*)?" if method is None else ""
                yield method, path, f"/api/{_path_pattern(_DRILL.sub('{name}', path))}{below}", query, line
    for span in manual.spans:
        if (match := _SHORTENED.fullmatch(span)) and match[2] and not match[2].startswith("api/"):
            method, path, query = match.groups()
            yield method, path, f".*/{_path_pattern(path)}/?", query, span


def _missing_parameters(query, operations, line):
    names = {name for operation in operations for name in parameters_of(operation)}
    return [Break("parameter", name, line) for name in re.findall(r"[?&](\w+)=", query or "") if name not in names]


def missing_routes(manual):
    for method, path, pattern, query, line in _mentions(manual):
        if operations := _operations(method, pattern):
            yield from _missing_parameters(query, operations, line)
        else:
            yield Break("route", _route_name(path), line)
    every_operation = _operations(None, ".*")
    for span in manual.spans:
        if span.startswith("?") and not span.startswith(OF_MAIL_SERVERS):
            yield from _missing_parameters(span, every_operation, span)


def refused_requests(manual):
    """Yields the `http` blocks that no longer fit their route. If the route itself is gone, that is told elsewhere."""
    for example in manual.blocks("http"):
        line = example.splitlines()[0]
        method, address, *_ = line.split()
        path = address.partition("?")[0]
        if _operations(method, f"/{_path_pattern(path)}") and faults_of_request(example):
            yield Break("request", _route_name(path), line)
