"""The blind-signature scheme's answers to the common rule book."""

import hmac

from msgspec import UNSET, UnsetType

from ....ledger.format.entry import SALT_BYTES, header_fields, private_digest
from ....ledger.format.receipt import Receipt
from ....voting.definitions.definition import CommonDefinition
from ....voting.election.book import also_reads
from ....voting.election.count import PublishTally, TallyPublished
from ....voting.election.erasing import PrivateErased
from ....voting.election.giving_up import ElectionGivenUp, GiveUp
from ....voting.scheme import DraftSettings, Scheme
from . import casting, opening, release, resumed, trustee_keys  # noqa: F401 An import writes a topic into the book.
from .board import require_confirmed_board, verdict_rows
from .definition import MODULUS_BYTES, BlindDefinition, ListedTrustee, Registrar, check_blind_fields, with_keys
from .erasing import require_standing_board
from .lost_keys import missing_key_rows, require_too_few_keys


class BlindScheme(Scheme[BlindDefinition]):
    definition = BlindDefinition
    cast_kind = "BallotCast"
    reserving_kinds = ("CredentialIssued", "CastAnnounced")
    claim_kinds = ("CredentialUnused",)
    trustee_key_bytes = MODULUS_BYTES

    check_definition = staticmethod(check_blind_fields)
    key_rows = staticmethod(opening.key_rows)
    refuse_used_keys = staticmethod(opening.refuse_used_keys)
    require_keys = staticmethod(opening.require_keys)
    require_threshold = staticmethod(opening.require_threshold)
    opened = staticmethod(opening.opened)
    require_erasable = staticmethod(require_standing_board)
    require_countable = staticmethod(require_confirmed_board)
    require_uncountable = staticmethod(require_too_few_keys)

    def example(self, draft: DraftSettings, common: CommonDefinition) -> BlindDefinition:
        trustee, registrar = ListedTrustee("nobody", "00" * MODULUS_BYTES), Registrar(1, "11" * MODULUS_BYTES)
        return with_keys(common, draft, 1, [trustee], [registrar])

    def obstacle_to_pause(self, definition: BlindDefinition) -> str:
        if definition.organiser_key:
            return "its voting codes sign no ballot, so a server could use lost requests for ballots of its own"
        return "lost ballots may have been published" if definition.epochs else ""

    def claims_until(self, definition: BlindDefinition, closed_us: int) -> int | UnsetType:
        return UNSET if definition.claims_s is UNSET else closed_us + definition.claims_s * 1_000_000

    def records_ballot(self, receipt: Receipt, ballot: bytes) -> bool:
        digest = header_fields(receipt.header).private_digest
        return len(receipt.salt) == SALT_BYTES and hmac.compare_digest(digest, private_digest(ballot, receipt.salt))


SCHEME = BlindScheme()

also_reads(PrivateErased, lambda event: [] if event.election is UNSET else verdict_rows(event))
also_reads(PublishTally, verdict_rows)
also_reads(TallyPublished, verdict_rows)
also_reads(GiveUp, missing_key_rows)
also_reads(ElectionGivenUp, missing_key_rows)
