"""The OpenAPI document: what the routes are, no more and no less."""

import json
import re
from contextlib import nullcontext
from pathlib import Path
from typing import Any

import pytest
from falcon.inspect import inspect_routes
from falcon.testing import ASGIConductor
from openapi_spec_validator import OpenAPIV31SpecValidator

from ballot.http.app import Application, create_app
from ballot.http.plumbing.describe import route
from ballot.http.plumbing.parse import decode, encode
from ballot.http.plumbing.problems import REFUSALS, Refused
from ballot.http.reference.openapi import document
from ballot.http.routes.codes import GivenCode
from ballot.http.services import Routes, Services
from ballot.ledger.format.base64url import b64
from tests.support.api.schemas import violations
from tests.support.services import StubLedger, ask, make_deps, refusal, refuses

ELECTION = "/api/elections/AAAAAAAAAAAAAAAAAAAAAA"


@pytest.fixture(scope="module")
def app() -> Application:
    return create_app(make_deps(StubLedger()))


@pytest.fixture(scope="module")
def described(app: Application) -> dict[str, Any]:
    return document(app.described)


@pytest.fixture(scope="module")
def operations(described: dict[str, Any]) -> dict[str, dict[str, Any]]:
    """By their names, which are all different."""
    found = [one for item in described["paths"].values() for one in item.values()]
    by_name = {one["operationId"]: one for one in found}
    assert len(by_name) == len(found)
    return by_name


def test_every_route_is_in_the_document_and_everything_in_the_document_is_a_route(
    app: Application, described: dict[str, Any]
) -> None:
    routed = {
        (re.sub(r":b64\(\d+\)|:int", "", route.path), method.method.lower())
        for route in inspect_routes(app)
        for method in route.methods
        if not method.internal
    }
    documented = {(path, method) for path, item in described["paths"].items() for method in item}
    reads = {(path, "head") for path, method in documented if method == "get"}
    assert routed == documented | reads


def test_whatever_only_an_admin_can_do_has_a_page_or_is_in_the_admins_guides(app: Application) -> None:
    root = Path(__file__).parents[3]
    pages = "".join(path.read_text() for path in root.glob("web/**/*.mjs"))
    guides = "".join(path.read_text() for path in root.glob("docs/run/*.md"))
    actions = [operation for operation in app.described if operation.who == "admin" and operation.method != "get"]
    paths = {re.sub(r":b64\(\d+\)", "", operation.path) for operation in actions}
    patterns = {path: re.sub(r"\{\w+\}", r"\\$?\\{[^/]+\\}", path) for path in paths}
    assert paths
    assert [path for path, pattern in patterns.items() if not re.search(pattern, pages + guides)] == []


def with_equal_parts_shared(described: dict[str, Any]) -> dict[str, Any]:
    """An equal document. The validator checks each object only once, and thousands of refusals are alike."""
    parts: dict[str, Any] = {}
    return json.loads(json.dumps(described), object_hook=lambda part: parts.setdefault(json.dumps(part), part))


def test_the_document_is_openapi_and_served_as_it_is_made(described: dict[str, Any]) -> None:
    assert described["openapi"] == "3.1.0"
    OpenAPIV31SpecValidator(with_equal_parts_shared(described)).validate()
    assert ask("GET", "/api/openapi.json").json == described


def test_every_refusal_in_the_document_has_the_status_it_is_listed_under(operations: dict[str, Any]) -> None:
    for name, one in operations.items():
        for status, response in one["responses"].items():
            if int(status) >= 400:
                schema = response["content"]["application/problem+json"]["schema"]["allOf"][1]
                listed = schema["properties"]["refusal"]["enum"]
                assert {REFUSALS[refused][0] for refused in listed} == {int(status)}, name


def test_the_document_describes_the_tally_and_lists_methods_and_roles(described: dict[str, Any]) -> None:
    schemas = described["components"]["schemas"]
    assert {"$ref": "#/components/schemas/CountDocument"} in schemas["ResultsView"]["properties"]["tally"]["anyOf"]
    assert {"rounds", "winners", "margin"} <= set(schemas["Result"]["required"])
    assert {"motion", "stv"} <= set(schemas["Question"]["properties"]["method"]["enum"])
    assert schemas["RoleBody"]["properties"]["role"]["enum"] == ["admin", "organiser", "trustee"]


def test_the_document_describes_the_report_of_a_drill(described: dict[str, Any]) -> None:
    answer = described["paths"]["/api/_diag/drills/{name}"]["post"]["responses"]["200"]
    assert answer["content"]["application/json"]["schema"] == {"$ref": "#/components/schemas/DrillResult"}
    assert {"passed", "steps", "measured"} <= set(described["components"]["schemas"]["DrillResult"]["required"])


def test_who_needs_a_token_can_be_read_from_the_document(operations: dict[str, Any]) -> None:
    assert operations["cast"]["security"] == [] and operations["cast"]["x-who"] == "nobody"
    assert operations["me"]["security"] == [{"bearer": []}]
    assert operations["elections"]["security"] == operations["electionEvents"]["security"] == [{}, {"bearer": []}]
    assert "401" in operations["elections"]["responses"] and "401" not in operations["cast"]["responses"]


def test_every_operation_is_in_one_section_of_a_readable_size(described, operations) -> None:
    sections = {section["name"]: section["operations"] for section in described["x-sections"]}
    assert sorted(name for names in sections.values() for name in names) == sorted(operations)
    assert [title for title, names in sections.items() if not 0 < len(names) <= 25] == []


def test_every_query_parameter_is_described_in_a_sentence(operations: dict[str, Any]) -> None:
    """The words of a pattern are no sentence: they say what a value looks like, and not what it does."""
    descriptions = {
        f"{name} ?{parameter['name']}": parameter["description"]
        for name, operation in operations.items()
        for parameter in operation["parameters"]
        if parameter.get("in") == "query"
    }
    assert descriptions["roll ?cursor"] == "The `next` of the page before."
    assert [name for name, text in descriptions.items() if not text.endswith(".")] == []


def test_links_lead_to_operations_and_their_parameters(operations: dict[str, Any]) -> None:
    links = operations["draftElection"]["responses"]["201"]["links"]
    assert "openElection" in links
    for link in links.values():
        taken = {parameter.get("name") for parameter in operations[link["operationId"]]["parameters"]}
        assert set(link["parameters"]) <= taken


def test_every_post_that_appends_takes_an_idempotency_key_except_a_cast(operations: dict[str, Any]) -> None:
    key = {"$ref": "#/components/parameters/IdempotencyKey"}
    assert {name for name, one in operations.items() if key in one["parameters"]} == {
        *("enrolMixTrustee", "dealMixKey", "confirmMixKey", "disputeMixDeal", "sendMixPart", "castMixBallot"),
        *("callMeeting", "addVote", "beginMeeting", "endMeeting", "attend", "declareCodeFileLost"),
        *("addItem", "annulVote", "repeatVote", "adjournMeeting", "resumeMeeting", "appointTeller"),
        *("castNamedBallot", "seatSubstitute"),
        *("resumeElection", "voteAgain", "castSignedIn"),
        *("callForNominations", "enterNomination", "correctNomination", "decideNomination", "matchProposal"),
        *("consentToNomination", "proposeNominee", "mailCall", "eraseNomination", "eraseOwnNomination"),
        *("supportNomination", "retractSupport", "withdrawNomination", "deleteDraft"),
        *("addStatement", "reissueElection", "handEverythingOver"),
        *("withdrawCandidate", "startCount", "makeRuling", "takeRulingBack"),
        *("tickPaperVoters", "enterPaperBallots", "confirmPaperBallots"),
        *(
            "appoint",
            "handOver",
            "copyElection",
            "copyMeeting",
            "draftSecondRound",
            "draftElection",
            "amendElection",
            "addToRoll",
            "changeRoll",
            "giveCodes",
            "openElection",
            "closeElection",
            "cancelElection",
        ),
        *(
            "orderMail",
            "mailAgain",
            "issueCredential",
            "changePassword",
            "grantRole",
            "grantRoleByAddress",
            "verifyCode",
            "finishAtProvider",
            "resetPassword",
        ),
        *("startElection", "backToDraft", "moveDeadline", "showNotice", "giveUp", "loseTrusteeKey", "planReminders"),
        *("inviteTrustee", "withdrawTrustee", "enrolTrustee", "releaseTrusteeKey"),
        *("eraseSelf", "eraseUser", "changeVoter", "removeVoter", "mailVoter", "grantRoleByAddress"),
    }


def test_only_answers_that_are_the_same_for_everybody_are_packed(app: Application) -> None:
    """BREACH: where a secret and another's text are packed together, the length tells of the secret."""
    packed = {operation.id for operation in app.described if operation.gzip}
    assert packed == {"board", "members", "openapi", "results"}


@pytest.mark.parametrize(
    "query",
    [
        *(f"ledger/entries?{query}" for query in ("form=1", "from=1&from=2", "from=0", "from=%201", "to=x")),
        *("ledger/entries?from=99999999999999999999", "ledger/proof/inclusion?index=1", "ledger/checkpoint?any=thing"),
        *("elections?status=null", "elections?cursor=null", "elections?cursor=AAAAAAAAAAB"),
        *(f"{ELECTION[5:]}/mail?{query}" for query in ("kind=code", "state=claimed", "limit=1001", "cursor=AAAA.code")),
    ],
)
def test_a_query_that_is_not_described_is_refused(query: str) -> None:
    assert refusal(ask("GET", f"/api/{query}")) == "400 BadParameter"


@pytest.mark.parametrize(
    ("query", "expected"),
    [
        ("/api/elections?cursor=x", "what `next` said on the page before - at `$.cursor`"),
        (f"{ELECTION}/mail?cursor=x", "what `next` said on the page before - at `$.cursor`"),
        ("/api/ledger/events?election=abc", "the id of an election - at `$.election`"),
        (f"{ELECTION}/ballots?after=x", "32 bytes in base64url, without padding - at `$.after`"),
    ],
)
def test_what_a_parameter_must_look_like_is_said_in_words(query: str, expected: str) -> None:
    assert ask("GET", query).json["detail"] == f"Expected {expected}"


def test_every_pattern_in_the_document_is_said_in_words_too(operations: dict[str, Any]) -> None:
    """Ids, whose form is that of all ids, and the addresses of routes apart."""
    body = b'{"challenge": "AAAA", "code": "12345"}'
    answer = ask("POST", "/api/auth/otp/verify", headers={"Content-Type": "application/json"}, body=body)
    assert answer.json["detail"] == "Expected 6 or 12 digits - at `$.code`"
    for name, one in operations.items():
        for parameter in one["parameters"]:
            schema = str(parameter.get("schema"))
            assert parameter.get("in") != "query" or "pattern" not in schema or "description" in schema, name


@pytest.mark.parametrize("length", [0, 15, 16, 17])
def test_the_document_says_how_long_the_id_beside_a_code_is(described: dict[str, Any], length: int) -> None:
    given = {"voter": b64(bytes(length)), "key": ""}
    pattern = described["components"]["schemas"]["GivenCode"]["properties"]["voter"]["pattern"]
    with nullcontext() if re.search(pattern, given["voter"]) else refuses("MalformedBody"):
        assert len(decode(GivenCode, encode(given)).voter) == 16


def test_a_head_says_what_a_get_would_without_saying_it() -> None:
    accept = {"Accept": "text/html, application/*;q=0.1"}
    get, head = ask("GET", "/api/_diag/health", headers=accept), ask("HEAD", "/api/_diag/health")
    assert head.status_code == 200 and head.content == b""
    assert head.headers["content-length"] == str(len(get.content))


def test_what_a_route_takes_is_in_allow() -> None:
    refused = ask("DELETE", "/api/elections")
    assert refusal(refused) == "405 MethodNotAllowed"
    for answer in (refused, ask("OPTIONS", "/api/elections")):
        assert set(answer.headers["allow"].split(", ")) >= {"GET", "HEAD", "POST"}


async def test_a_refusal_outside_the_description_is_an_error_in_the_log(caplog: pytest.LogCaptureFixture) -> None:
    class Odd(Routes):
        @route("GET /api/odd", "anyone")
        async def odd(self) -> None:
            """Refuses what it does not say."""
            raise Refused("TooLate", "after all")

    app, services = create_app(make_deps(StubLedger())), Services(make_deps(StubLedger()))
    app.add(services, Odd(services))
    async with ASGIConductor(app) as conductor:
        assert refusal(await conductor.simulate_get("/api/ledger/checkpoint")) == "404 NoCheckpoint"
        assert "does not describe" not in caplog.text
        assert refusal(await conductor.simulate_get("/api/odd")) == "409 TooLate"
        assert "a refusal that its route does not describe" in caplog.text


@pytest.mark.parametrize("path", ["votes", "members/{voter}/substitute"])
def test_a_body_that_needs_one_of_several_fields_says_so(described, path):
    body = described["paths"][f"/api/meetings/{{election}}/{path}"]["post"]["requestBody"]
    content = body["content"]["application/json"]
    assert body["required"] and violations(content["schema"], {})
    assert not violations(content["schema"], content["example"])
