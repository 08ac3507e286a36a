"""Earlier names of what programs outside the servers use: modules, names in them, and arguments.

They stand here and nowhere else, so that today's modules know only today's names. `tests/promises` tries every one.
"""

import sys
from collections.abc import Callable, Sequence
from functools import partial, wraps
from importlib import import_module
from importlib.abc import Loader
from importlib.machinery import ModuleSpec, PathFinder
from inspect import iscoroutinefunction
from types import ModuleType
from typing import Any

MODULES = {
    "ballot.mail.roll": "ballot.lists.roll",
    "ballot.voting.sheet": "ballot.lists.sheet",
    "ballot.voting.command": "ballot.voting.commands",
    "ballot.voting.counting.seating": "ballot.voting.seating.first_edition.seating",
    "ballot.voting.event": "ballot.voting.events",
    "ballot.voting.blind": "ballot.schemes.blind.voting.signatures",
    "ballot.voting.envelope": "ballot.schemes.blind.voting.envelope",
    "ballot.voting.keycheck": "ballot.voting.cryptography.keycheck",
    "ballot.voting.oaep": "ballot.schemes.blind.voting.oaep",
    "ballot.voting.primitives": "ballot.schemes.blind.voting.primitives",
    "ballot.voting.shamir": "ballot.schemes.blind.voting.shamir",
    "ballot.voting.definition": "ballot.voting.definitions.definition",
    "ballot.voting.document": "ballot.voting.definitions.document",
    "ballot.voting.draft": "ballot.voting.drafts.draft",
    "ballot.voting.definitions.draft": "ballot.voting.drafts.draft",
    "ballot.voting.definitions.calling": "ballot.voting.drafts.calling",
    "ballot.voting.drafting": "ballot.voting.definitions.drafting",
    "ballot.voting.language": "ballot.voting.definitions.language",
    "ballot.voting.looks": "ballot.voting.definitions.looks",
    "ballot.voting.moment": "ballot.voting.definitions.moment",
    "ballot.voting.question": "ballot.voting.definitions.question",
    "ballot.voting.cryptography.blind": "ballot.schemes.blind.voting.signatures",
    "ballot.voting.cryptography.envelope": "ballot.schemes.blind.voting.envelope",
    "ballot.voting.cryptography.oaep": "ballot.schemes.blind.voting.oaep",
    "ballot.voting.cryptography.shamir": "ballot.schemes.blind.voting.shamir",
    "ballot.voting.cryptography.primitives": "ballot.schemes.blind.voting.primitives",
    "ballot.voting.ballot": "ballot.schemes.blind.voting.ballot",
    "ballot.voting.registrars": "ballot.schemes.blind.voting.registrars",
    "ballot.client.board": "ballot.schemes.blind.client.board",
    "ballot.client.meeting_trustee": "ballot.schemes.blind.client.meeting_trustee",
    "ballot.people.key_folder": "ballot.schemes.blind.commands.key_folder",
    "ballot.people.trustee_key": "ballot.schemes.blind.commands.trustee_key",
    "ballot.client.earlier": "ballot.aliases.client",
    "ballot.voting.counting.decision_words": "ballot.aliases.decision_words",
    "ballot.voting.counting.unfinished": "ballot.aliases.unfinished",
    "ballot.client.claims": "ballot.aliases.client",
    "ballot.ledger.checkpoint": "ballot.ledger.format.checkpoint",
    "ballot.ledger.entry": "ballot.ledger.format.entry",
    "ballot.ledger.frame": "ballot.ledger.format.frame",
    "ballot.ledger.membership": "ballot.ledger.format.members",
    "ballot.ledger.merkle": "ballot.ledger.format.merkle",
    "ballot.ledger.proof": "ballot.ledger.format.proof",
    "ballot.ledger.receipt": "ballot.ledger.format.receipt",
    "ballot.ledger.recovery": "ballot.ledger.format.recovery",
    "ballot.ledger.rsa": "ballot.ledger.format.rsa",
    "ballot.ledger.succession": "ballot.ledger.format.succession",
    "ballot.ledger.unpack": "ballot.ledger.format.unpack",
    "ballot.ledger.witness": "ballot.ledger.format.witness",
    "ballot.replay.ballot_file": "ballot.replay.count.ballot_file",
    "ballot.replay.download": "ballot.replay.export.download",
    "ballot.replay.report": "ballot.replay.audit.report",
    "ballot.voting.counting.approval": "ballot.voting.counting.marks",
    "ballot.voting.counting.plurality": "ballot.voting.counting.marks",
    "ballot.voting.counting.contest": "ballot.voting.seating.contest",
    "ballot.voting.counting.decision": "ballot.voting.seating.decision",
    "ballot.voting.counting.decision_types": "ballot.voting.seating.decision_types",
    "ballot.voting.counting.editions": "ballot.voting.seating.editions",
    "ballot.voting.counting.finishing_order": "ballot.voting.seating.finishing_order",
    "ballot.voting.counting.unopposed": "ballot.voting.seating.unopposed",
    "ballot.voting.counting.rounds": "ballot.voting.further_rounds.rounds",
    "ballot.voting.counting.second_round": "ballot.voting.further_rounds.second_round",
}
"""Earlier name: today's module."""


def _moved(home: str, names: str) -> dict[str, str]:
    """These names are unchanged, and are now in the module `home`."""
    return {name: f"{home}:{name}" for name in names.split()}


NAMES = {
    "ballot.voting.counting.conditions": _moved("ballot.aliases.methods", "WITH_MAJORITY"),
    "ballot.voting.counting.outcome": _moved("ballot.aliases.methods", "KEEP_LOST_VOTES"),
    "ballot.voting.counting.seat_rules": _moved("ballot.aliases.methods", "RECOUNTED TOTALLED"),
    "ballot.voting.definitions.decision_rules": _moved("ballot.aliases.methods", "has_method_of_version_8"),
    "ballot.voting.seating.finishing_order": _moved("ballot.aliases.methods", "IN_ROUNDS"),
    "ballot.voting.counting.words": _moved("ballot.aliases.count_words", "BROKEN_BY OPEN VERDICTS headline remarks"),
    "ballot.schemes.blind.voting.ballot": _moved("ballot.voting.roll_leaf", "roll_leaf voter_in"),
    "ballot.client.api": {
        "Line": "ballot.client.api:Connections",
        "b64": "ballot.ledger.format.base64url:b64",
        "unb64": "ballot.ledger.format.base64url:unb64",
    },
    "ballot.client.log": {"POLL_S": "ballot.client.waiting:POLL_S"},
    "ballot.client.organiser": {"POLL_S": "ballot.client.waiting:POLL_S"},
    "ballot.client.trust": {"Recovered": "ballot.client.trust:UnconfirmedRecovery"},
    "ballot.client.trustee": {
        "Board": "ballot.schemes.blind.client.trustee:ProvenBoard",
        **_moved("ballot.schemes.blind.client.trustee", "ATTESTED_S Invitation ProvenBoard Released Trustee factors"),
    },
    "ballot.client.vote": {
        "Election": "ballot.client.vote:TrustedElection",
        **_moved(
            "ballot.schemes.blind.client.ballot", "begin check_published claim_fields seal_ballot sign_claim unblind"
        ),
    },
    "ballot.client.voter": _moved("ballot.aliases.client", "KeyMaker OwnKeys claim_unused"),
    "ballot.ledger.format.succession": {"Recovered": "ballot.ledger.format.succession:UnsignedRecovery"},
    "ballot.replay.audit": {"audit": "ballot.replay.audit.run:audit"},
    "ballot.replay.export": {
        name: f"ballot.replay.export.records:{name}"
        for name in ("CheckpointRecord", "EndRecord", "EntryRecord", "ExportError", "Record", "read_export")
    },
    "ballot.voting.attestation": {
        **{f"{name}_problem": "ballot.aliases.rules:event_problem" for name in ("board", "count", "rejection")},
        **{name: f"ballot.aliases.rules:{name}" for name in ("board_stands", "is_majority", "judge_claim", "members")},
        **{name: f"ballot.aliases.rules:{name}" for name in ("refuse_unsigned", "signature_problem", "tally_problem")},
    },
    "ballot.voting.trustee": {
        **_moved(
            "ballot.schemes.blind.voting.trustee", "PRIME_BYTES Factors factors product key_problem usable node_name"
        ),
        **_moved("ballot.schemes.blind.voting.trustee", "enrolment_message offer_message release_message"),
        "Offered": "ballot.aliases.rules:Offered",
        "are_the_nodes": "ballot.aliases.rules:are_the_nodes",
        "offer_problem": "ballot.aliases.rules:event_problem",
    },
    "ballot.voting.counting.motion": {
        **{name: f"ballot.voting.counting.conditions:{name}" for name in ("DEFAULTS", "MOTION", "Share")},
        **{name: f"ballot.voting.counting.conditions:{name}" for name in ("check_quorum", "needs_roll")},
        "decide": "ballot.voting.counting.verdict:decide",
    },
    "ballot.schemes.blind.voting.envelope": {"Opened": "ballot.schemes.blind.voting.envelope:OpenedEnvelope"},
    "ballot.voting.definitions.definition": {
        "ElectionDefinition": "ballot.schemes.blind.voting.definition:BlindDefinition",
        "Trustee": "ballot.schemes.blind.voting.definition:ListedTrustee",
        **_moved(
            "ballot.schemes.blind.voting.definition", "ListedTrustee Registrar MAX_CLAIMS_S MAX_TRUSTEES MODULUS_BYTES"
        ),
        **_moved("ballot.schemes.blind.voting.definition", "LENGTH_PREFIX MAX_PAD_LEN PAD_STEP pad_length"),
        **_moved("ballot.voting.definitions.epochs", "Epochs LEAST_EPOCH_BALLOTS LEAST_EPOCH_US"),
    },
    "ballot.voting.drafts.draft": {
        **_moved("ballot.voting.definitions.epochs", "LEAST_EPOCH_BALLOTS LEAST_EPOCH_US"),
        **_moved("ballot.voting.drafts.documents", "MOST_DRAFT_BYTES common_definition is_derived"),
        **_moved("ballot.voting.drafts.documents", "decode_draft encode_ballot encode_draft"),
        **_moved("ballot.voting.drafts.editing", "AS_THEY_ARE amended amended_meeting amended_vote body_of draft_of"),
        **_moved("ballot.voting.drafts.questions.as_contests", "contests_of with_people_recognised"),
        **_moved("ballot.voting.drafts.requests", "DraftBody DraftChange EpochsBody PlannedCall"),
        **_moved("ballot.voting.drafts.requests", "MINUTE_US ProxyCap Threshold Time changes_contests shown_epochs"),
        "define": "ballot.aliases.definitions:define",
        **_moved("ballot.schemes.blind.voting.definition", "MOST_TRIED is_numbered"),
    },
    "ballot.voting.tally": {
        "Vote": "ballot.voting.tally:OpenedBallot",
        **_moved("ballot.schemes.blind.voting.opener", "SEEDS_A_CHUNK BadSeed KeysMissing Opener seeds_of weight_of"),
    },
}
"""For each of today's modules, the earlier names in it: where that thing is today."""


def _blind_ballot() -> ModuleType:
    return import_module("ballot.schemes.blind.client.ballot")


async def _enrol(self: object) -> None:
    """Does nothing: earlier programs call it for an identity key, which no voter needs now."""


MEMBERS: dict[str, dict[str, object]] = {
    "ballot.client.voter": {"Voter.enrol": _enrol},
    "ballot.client.vote": {
        "TrustedElection.registrar": property(lambda self: _blind_ballot().registrar_of(self)),
        "TrustedElection.lead": property(lambda self: _blind_ballot().lead_of(self)),
        "TrustedElection.context": lambda self, bpk: _blind_ballot().context_of(self, bpk),
    },
}
"""For each of today's modules, the earlier properties and methods of its classes."""

Arguments = tuple[tuple[Any, ...], dict[str, Any]]
Translation = Callable[..., Arguments]
"""From the arguments of a call, earlier ones or today's, to today's."""


def _renamed(**names: str) -> Translation:
    return lambda *given, **named: (given, {names.get(name, name): value for name, value in named.items()})


def _with_key_maker(*given: Any, **named: Any) -> Arguments:
    """`Voter(account, log, store, keys)`"""
    keys = named.pop("keys", None) or next((one for one in given[4:5] if hasattr(one, "make")), None)
    if keys is not None:
        given, named["new_key"] = given[:4], partial(keys.make, import_module("ballot.client.voter").BALLOT_KEY_BITS)
    return given, named


def _with_definition(*given: Any, **named: Any) -> Arguments:
    """`believe(trust, election, data, eid, entry, weight=None)`"""
    if "data" not in named and not any(isinstance(one, bytes) for one in given[2:3]):
        return given, named
    from ..ledger.format.base64url import b64

    named |= zip(("trust", "election", "data", "eid", "entry", "weight"), given, strict=False)
    shown = {"definition": b64(named.pop("data")), "eid": b64(named.pop("eid")), "weight": named.pop("weight", None)}
    return (), named | {"fields": shown}


ARGUMENTS: dict[str, dict[str, Translation]] = {
    "ballot.client.api": {
        "Api.__init__": _renamed(line="connections"),
        "Api.ask": _renamed(json_body="fields"),
        "Public.__init__": _renamed(line="connections"),
    },
    "ballot.client.organiser": {"Organiser.withdraw_trustee": _renamed(user="email")},
    "ballot.client.vote": {"believe": _with_definition},
    "ballot.client.voter": {"Voter.__init__": _with_key_maker},
}
"""For each of today's modules, the functions in it that took other arguments."""


class EarlierNames:
    """The finder for `sys.meta_path`. It imports nothing before it is asked for."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if name in MODULES:
            return ModuleSpec(name, _Moved())
        spec = PathFinder.find_spec(name, path) if name in NAMES or name in MEMBERS or name in ARGUMENTS else None
        if spec and spec.loader:
            spec.loader = _Amended(spec.loader)
        return spec


class _Moved(Loader):
    def exec_module(self, module: ModuleType) -> None:
        sys.modules[module.__name__] = import_module(MODULES[module.__name__])


class _Amended(Loader):
    """Loads today's module as usual, and then adds what was earlier."""

    def __init__(self, usual: Loader) -> None:
        self._usual = usual

    def __getattr__(self, name: str) -> Any:
        return getattr(self._usual, name)

    def create_module(self, spec: ModuleSpec) -> ModuleType | None:
        return self._usual.create_module(spec)

    def exec_module(self, module: ModuleType) -> None:
        self._usual.exec_module(module)
        vars(module)["__getattr__"] = partial(_earlier, module.__name__)
        for path, member in MEMBERS.get(module.__name__, {}).items():
            inside, _, name = path.partition(".")
            setattr(getattr(module, inside), name, member)
        for path, translation in ARGUMENTS.get(module.__name__, {}).items():
            inside, _, name = path.rpartition(".")
            owner = getattr(module, inside) if inside else module
            setattr(owner, name, _translating(getattr(owner, name), translation))


def _earlier(module: str, name: str) -> object:
    if name == "__all__":  # Without it, `import *` would miss the names that moved.
        names = [*vars(sys.modules[module]), *NAMES.get(module, ())]
        return [public for public in names if not public.startswith("_")]
    if name not in NAMES.get(module, ()):
        raise AttributeError(f"module {module!r} has no attribute {name!r}")
    home, _, today = NAMES[module][name].partition(":")
    return getattr(import_module(home), today)


def _translating(function: Callable[..., Any], translation: Translation) -> Callable[..., Any]:
    def call(*given: Any, **named: Any) -> Any:
        given, named = translation(*given, **named)
        return function(*given, **named)

    async def awaited(*given: Any, **named: Any) -> Any:
        return await call(*given, **named)

    return wraps(function)(awaited if iscoroutinefunction(function) else call)
