"""What the blind-signature scheme adds to a definition: the keys of trustees and registrars, and the ballots' size."""

from collections.abc import Sequence

import msgspec

from ....voting.choice import encode_choice
from ....voting.definitions import document
from ....voting.definitions.definition import (
    CommonDefinition,
    Definition,
    check_hex,
    check_trustee_name,
    longest_answer,
)
from ....voting.definitions.epochs import LEAST_EPOCH_BALLOTS, LEAST_EPOCH_US, Epochs
from ....voting.definitions.question import DefinitionError as DefinitionError
from ....voting.definitions.question import Question as Question
from ....voting.franchise import MAX_WEIGHT_CLASSES
from ....voting.scheme import DraftSettings

MAX_TRUSTEES = 255  # shares are points of GF(2^8), and 0 is the secret's
MODULUS_BYTES = 384  # RSA-3072
LENGTH_PREFIX = 2
PAD_STEP = 64
MAX_PAD_LEN = LENGTH_PREFIX + 0xFFFF
MAX_CLAIMS_S = 366 * 86_400
MOST_TRIED = 64
"""So many registrars may be tried, one after the other, to find the one that signed a credential."""


class ListedTrustee(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A trustee. `n` is the RSA-3072 modulus in hex."""

    name: str
    n: str


class Registrar(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """The key that signs the credentials of one weight in one group. `n` is the RSA-3072 modulus in hex."""

    weight: int
    n: str
    group: str = ""


class BlindDefinition(Definition, frozen=True, kw_only=True):
    """`pad_len` is the length of every plaintext including its 2-byte length, `k` the number of trustees needed.

    `claims_s` is how many seconds after the close credentials may be claimed as unused; left out, as in definitions
    made before there was an end: for ever. Without `epochs` the whole board is published after the close.

    `node_trustees`: nobody was invited, so the nodes are the trustees, each with a key of its own. `numbered`: a
    credential names its registrar, so that nobody has to try them all. Both are true or left out.
    """

    scheme = "blind"

    pad_len: int
    k: int
    trustees: list[ListedTrustee]
    registrars: list[Registrar]
    claims_s: int | msgspec.UnsetType = msgspec.UNSET
    epochs: Epochs | msgspec.UnsetType = msgspec.UNSET
    node_trustees: bool | msgspec.UnsetType = msgspec.UNSET
    numbered: bool | msgspec.UnsetType = msgspec.UNSET

    def holds_epochs_back(self) -> bool:
        """A ballot shows its weight and group, so the only one of its class in an epoch would give its voter away."""
        return self.epochs is not msgspec.UNSET and len(self.registrars) > 1

    def weight_classes(self) -> list[tuple[int, str]]:
        return [(registrar.weight, registrar.group) for registrar in self.registrars]


def as_blind(definition: Definition) -> BlindDefinition:
    """Raises DefinitionError if the election uses another scheme."""
    if not isinstance(definition, BlindDefinition):
        raise DefinitionError(f"the election uses the ballot scheme {definition.scheme}, which has no credentials")
    return definition


def with_keys(
    common: CommonDefinition,
    draft: DraftSettings,
    k: int,
    trustees: Sequence[ListedTrustee],
    registrars: Sequence[Registrar],
    *,
    nodes: bool = False,
) -> BlindDefinition:
    """The whole definition, not checked yet. `nodes`: the trustees are the nodes."""
    return BlindDefinition(
        **msgspec.structs.asdict(common),
        pad_len=pad_length(common.questions),
        k=k,
        trustees=list(trustees),
        registrars=list(registrars),
        claims_s=draft.claims_s,
        epochs=draft.epochs,
        node_trustees=nodes or msgspec.UNSET,
        numbered=is_numbered(registrars, common.decimals or 0) or msgspec.UNSET,
    )


def pad_length(questions: Sequence[Question]) -> int:
    """To this length choices are filled up: a multiple of 64 that holds the longest one and its length."""
    longest = encode_choice([longest_answer(question) for question in questions])
    steps = -(-(LENGTH_PREFIX + len(longest)) // PAD_STEP)
    return steps * PAD_STEP


def check_blind_fields(definition: BlindDefinition) -> None:
    """Raises DefinitionError. `keycheck` checks whether the keys are strong."""
    for name in ("node_trustees", "numbered"):
        if getattr(definition, name) is False:
            raise DefinitionError(f"{name} is true or left out")
    if definition.claims_s is not msgspec.UNSET and not 1 <= definition.claims_s <= MAX_CLAIMS_S:
        raise DefinitionError(f"unused credentials are claimed for 1 to {MAX_CLAIMS_S} seconds after the close")
    if not pad_length(definition.questions) <= definition.pad_len <= MAX_PAD_LEN:
        longest = f"a full ballot takes {pad_length(definition.questions)} bytes, of at most {MAX_PAD_LEN}"
        raise DefinitionError(f"pad_len does not hold every choice: {longest}")
    _check_epochs(definition)
    _check_keys(definition)


def _check_epochs(definition: BlindDefinition) -> None:
    epochs = definition.epochs
    if epochs is msgspec.UNSET:
        return
    if not LEAST_EPOCH_US <= epochs.interval_us <= document.MAX_INTEGER:
        raise DefinitionError(f"an epoch lasts at least {LEAST_EPOCH_US // 60_000_000} minutes")
    if not LEAST_EPOCH_BALLOTS <= epochs.ballots <= document.MAX_INTEGER:
        raise DefinitionError(f"an epoch has at least {LEAST_EPOCH_BALLOTS} ballots")


def _check_keys(definition: BlindDefinition) -> None:
    trustees, registrars = definition.trustees, definition.registrars
    if not 1 <= len(trustees) <= MAX_TRUSTEES:
        raise DefinitionError(f"an election has 1 to {MAX_TRUSTEES} trustees")
    if not 1 <= definition.k <= len(trustees):
        raise DefinitionError("k is not between 1 and the number of trustees")
    for trustee in trustees:
        check_trustee_name(trustee.name)
    _check_registrars(definition)
    moduli = [trustee.n for trustee in trustees] + [registrar.n for registrar in registrars]
    for modulus in moduli:
        check_hex("a modulus", modulus, MODULUS_BYTES)
    if len(set(moduli)) != len(moduli):
        raise DefinitionError("a modulus occurs twice: one key, one purpose")


def _check_registrars(definition: BlindDefinition) -> None:
    registrars = definition.registrars
    if not registrars:
        raise DefinitionError("an election has at least one registrar key")
    if definition.numbered and len(registrars) > MAX_WEIGHT_CLASSES:
        raise DefinitionError(
            f"an election has at most {MAX_WEIGHT_CLASSES} different weights, those of each group apart"
        )


def is_numbered(registrars: Sequence[Registrar], decimals: int) -> bool:
    """Tells whether a credential has the number of its registrar. Without it, a check tries each of the few keys."""
    return decimals > 0 or len(registrars) > MOST_TRIED or any(one.group for one in registrars)
