"""What the mix-net adds to a definition: the keys with their proofs, the classes of voters, and the ballots' width."""

from collections.abc import Sequence
from functools import lru_cache

import msgspec

from ....voting.cryptography.ed25519 import SIGNATURE_BYTES
from ....voting.definitions.definition import (
    CommonDefinition,
    Definition,
    check_hex,
    check_trustee_name,
    decode_definition,
    election_id,
)
from ....voting.definitions.question import DefinitionError, Question
from ....voting.definitions.size import MAX_OPTIONS
from ....voting.definitions.weight_classes import VoterClass, voter_classes
from ....voting.franchise import MAX_WEIGHT_CLASSES, Franchise
from .ballots import BallotContext
from .ceremony import ENROLMENT_BYTES, MAX_TRUSTEES, Ceremony, deal_bytes, is_threshold
from .embedding import MAX_WIDTH, width_of
from .keys import SERVERS_KEY_BYTES, ElectionKeys


class MixnetTrustee(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """All but the name are in hex. The last two are left out if all trustees are needed."""

    name: str
    enrolment: str
    deal: str = ""
    confirmation: str = ""


class MixnetFields(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """`scope` is the id that the trustees made their key for, and `servers` is the servers' key, both in hex."""

    width: int
    classes: list[VoterClass]
    scope: str
    attempt: int
    trustees: list[MixnetTrustee]
    servers: str


class MixnetDefinition(Definition, frozen=True, kw_only=True, tag_field="scheme", tag="mixnet"):
    scheme = "mixnet"

    k: int
    mixnet: MixnetFields

    def weight_classes(self) -> list[tuple[int, str]]:
        return [(voters.weight, voters.group) for voters in self.mixnet.classes]

    def keys(self, election: bytes) -> ElectionKeys:
        """The keys as they are listed. Their proofs are not checked. Raises MixnetError."""
        fields, trustees = self.mixnet, self.mixnet.trustees
        names, enrolments = [t.name for t in trustees], [bytes.fromhex(t.enrolment) for t in trustees]
        return ElectionKeys(
            election,
            Ceremony(bytes.fromhex(fields.scope), fields.attempt, self.k, names, enrolments),
            [bytes.fromhex(trustee.deal) for trustee in trustees if trustee.deal],
            [bytes.fromhex(trustee.confirmation) for trustee in trustees if trustee.confirmation],
            bytes.fromhex(fields.servers),
        )


def as_mixnet(definition: Definition) -> MixnetDefinition:
    """Raises DefinitionError if the election uses another scheme."""
    if not isinstance(definition, MixnetDefinition):
        raise DefinitionError(f"the election uses the ballot scheme {definition.scheme}, not mixnet")
    return definition


class MixnetElection:
    """What follows from the definition of an opened election. `classes` has the position of each class."""

    def __init__(self, election: bytes, document: bytes) -> None:
        self.definition = as_mixnet(decode_definition(document))
        self.keys = self.definition.keys(election)
        self.context = BallotContext(election_id(document), self.keys.public_key, self.definition.mixnet.width)
        self.classes = {franchise: position for position, franchise in enumerate(self.definition.franchises())}


mixnet_election = lru_cache(maxsize=64)(MixnetElection)


def listed_trustees(ceremony: Ceremony, deals: Sequence[bytes], confirmations: Sequence[bytes]) -> list[MixnetTrustee]:
    """The trustees of a complete attempt, as a definition lists them."""
    rounds = [ceremony.enrolments, deals, confirmations] if ceremony.dealers else [ceremony.enrolments]
    sent = zip(ceremony.names, *rounds, strict=True)
    return [MixnetTrustee(name, *map(bytes.hex, messages)) for name, *messages in sent]


def with_keys(common: CommonDefinition, classes: Sequence[Franchise], keys: ElectionKeys) -> MixnetDefinition:
    """The whole definition, not checked yet."""
    ceremony = keys.ceremony
    fields = MixnetFields(
        width=width_of(common.questions),
        classes=voter_classes(classes, common.decimals or 0),
        scope=ceremony.scope.hex(),
        attempt=ceremony.attempt,
        trustees=listed_trustees(ceremony, keys.deals, keys.confirmations),
        servers=keys.servers_key.hex(),
    )
    return MixnetDefinition(**msgspec.structs.asdict(common), k=ceremony.k, mixnet=fields)


def check_mixnet_fields(definition: MixnetDefinition) -> None:
    """Raises DefinitionError. `ElectionKeys.check` checks the proofs."""
    fields, k = definition.mixnet, definition.k
    _check_width(definition.questions, fields.width)
    if len(fields.classes) > MAX_WEIGHT_CLASSES:
        raise DefinitionError(f"an election has at most {MAX_WEIGHT_CLASSES} combinations of weight and group")
    check_hex("the scope", fields.scope, 16)
    if not 1 <= fields.attempt < 2**32:
        raise DefinitionError("the number of the attempt is out of range")
    n = len(fields.trustees)
    if not is_threshold(k, n):
        raise DefinitionError(f"k must be more than half of 1 to {MAX_TRUSTEES} trustees")
    for trustee in fields.trustees:
        check_trustee_name(trustee.name)
        check_hex("an enrolment", trustee.enrolment, ENROLMENT_BYTES)
        check_hex("a deal", trustee.deal, deal_bytes(k, n) if k < n else 0)
        check_hex("a confirmation", trustee.confirmation, SIGNATURE_BYTES if k < n else 0)
    check_hex("the servers' key", fields.servers, SERVERS_KEY_BYTES)


def _check_width(questions: Sequence[Question], stated: int) -> None:
    for number, question in enumerate(questions):
        if len(question.candidates) > MAX_OPTIONS:
            raise DefinitionError(
                f"the mix-net has one byte for a mark, so a question may have {MAX_OPTIONS} candidates and lists "
                f"together, not {len(question.candidates)}: shorten the lists, or choose another scheme",
                cause="lists_too_long_to_mix",
                field=f"/questions/{number}/options",
                values={"limit": MAX_OPTIONS},
            )
    width = width_of(questions)
    if width > MAX_WIDTH:
        advice = "allow fewer choices or written names, or hold two elections"
        raise DefinitionError(f"a ballot would have {width} pieces, and the mix-net takes {MAX_WIDTH}: {advice}")
    if stated != width:
        raise DefinitionError(f"a ballot on these questions has {width} pieces, not {stated}")
