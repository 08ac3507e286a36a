"""Writes the declarations of all events for JavaScript and for the protocol: `make generate`."""

import json
import re
from pathlib import Path

from msgspec import inspect

from ballot.voting.election.acts import AttributedAct
from ballot.voting.events import FINDINGS, KINDS, Cause, Event
from ballot.voting.labels import ACCOUNT_KINDS
from ballot.voting.life_cycle import Status
from ballot.voting.readable import MEANINGS
from ballot.voting.scheme import scheme_casting
from scripts.event_groups import grouped_events

ROOT = Path(__file__).parents[1]
SCRIPT, PROTOCOL = ROOT / "web/schemes/events.mjs", ROOT / "docs/protocol/log.md"
BEGIN, END = "<!-- Written by `make generate`. -->\n", "<!-- End of what `make generate` writes. -->\n"

SIZES = {16: ("id", "id"), 32: ("hash", "hash"), 384: ("rsa3072", "rsa")}
RANGES = {
    (None, None): ("int", "int"),
    (0, 2**61): ("count", "count"),
    (0, 2**53): ("moment", "time"),
    (0, 2**32): ("uint32", "u32"),
    (1, 2**32): ("positive", "positive"),
}
TEXTS = {None: ("text", "text"), 384: ("label", "label"), 1000: ("statement", "statement"), 10_000: ("essay", "essay")}


def spelled(field: inspect.Type) -> tuple[str, str]:
    """A field's type as `web/lib/format/fields.mjs` checks it, and as the protocol writes it."""
    match field:
        case inspect.Metadata(type=inner):
            return spelled(inner)
        case inspect.BoolType():
            return "truth", "bool"
        case inspect.BytesType(min_length=None, max_length=None):
            return "blob", "bytes"
        case inspect.BytesType(min_length=None, max_length=most):
            return f"bytesUpTo({most})", f"bytes[0..{most}]"
        case inspect.BytesType(min_length=size, max_length=most) if size and size == most:
            return SIZES.get(size, (f"bytes({size})", f"bytes[{size}]"))
        case inspect.IntType(ge=least, lt=limit, le=most):
            limit = limit if most is None else most + 1
            if (least, limit) in RANGES:
                return RANGES[least, limit]
            if limit is not None:
                return f"range({least}, {limit})", f"{least}..{limit - 1}"
        case inspect.StrType(max_length=most):
            return TEXTS[most]
        case inspect.LiteralType(values=words):
            return f"oneOf({json.dumps(words)})", " or ".join(map(json.dumps, words))
        case inspect.TupleType(item_types=(first, second)):
            checks, names = zip(spelled(first), spelled(second), strict=True)
            return f"pair({', '.join(checks)})", f"({', '.join(names)})"
        case inspect.ListType(item_type=item, min_length=least, max_length=most):
            script, prose = spelled(item)
            bounds = "".join(f", {bound}" for bound in (most, least) if bound)
            return f"list({script}{bounds})", f"[{prose}]" + (f"[{least or 0}..{most}]" if most else "")
    raise TypeError(f"events cannot have a field of the type {field}")


def fields_of(event: type[Event]) -> list[tuple[str, bool, str, str]]:
    """Each field's name, whether it is required, and both spellings of its type."""
    struct = inspect.type_info(event)
    assert isinstance(struct, inspect.StructType)
    fields = [field for field in struct.fields if field.name not in Event.__struct_fields__]
    return [(field.name, field.required, *spelled(field.type)) for field in fields]


def declared() -> list[tuple[str, type[Event]]]:
    return sorted(KINDS.items(), key=lambda item: (item[1].scheme, item[1].__module__, item[0]))


def script() -> str:
    kinds, states, corrections, schemes = [], [], [], []
    for kind, event in declared():
        fields = (
            f"{name}: {check if required else f'optional({check})'}" for name, required, check, _ in fields_of(event)
        )
        kinds.append(f"{kind}: {{ {', '.join(fields)} }}".replace("{  }", "{}"))
        if when := event.when:
            during = json.dumps([status for status in Status if status in when.during])
            states.append(f'{kind}: when({during}, "{FINDINGS.get(when.finding, "ballots")}", "{when.finding}")')
        if correction := event.correction:
            corrections.append(f"{kind}: {json.dumps({k: v for k, v in correction._asdict().items() if k != 'words'})}")
        if event.scheme:
            schemes.append(f'{kind}: "{event.scheme}"')
    attributed = [kind for kind, event in declared() if AttributedAct.covers(event)]
    groups = [f"{group}: {json.dumps(names)}" for group, names in grouped_events().items()]
    checks = sorted({*re.findall(r"(?<=[ (])[a-z]\w+(?=[(,)]| })", " ".join(kinds))})

    def table(rows: list[str]) -> str:
        return "{\n" + "".join(f"  {row},\n" for row in rows) + "}"

    return f"""// @ts-check
// The declarations of all events, those of every ballot scheme included (section 3 of the protocol).
// `make generate` writes this file from the classes in Python. Do not edit it.

import {{ when }} from "../lib/audit/life-cycle.mjs";
import {{ {", ".join(checks)} }} from "../lib/format/fields.mjs";

/** The public fields of each kind. */
export const KINDS = {table(kinds)};

/** The events that voters cause, and those of them that record a ballot. */
export const VOTERS_KINDS = {json.dumps([kind for kind, event in declared() if event.cause is Cause.VOTER])};
export const BALLOT_KINDS = {json.dumps([kind for kind, _ in declared() if scheme_casting(kind)])};

/** Unless they name an election, these have the label of the empty id. */
export const ACCOUNT_KINDS = {json.dumps(sorted(ACCOUNT_KINDS))};

/** The states of its election in which an event may come. */
export const LIFE_CYCLE = {table(states)};

/** @type {{Record<string, import("../lib/audit/election/history.mjs").Listing>}} How each correction is listed. */
export const CORRECTIONS = {table(corrections)};

/** @type {{Record<string, string>}} The ballot scheme of each kind that belongs to one. */
export const SCHEME_OF = {table(schemes)};

/** The organisers' events that say in `by` who caused them. */
export const ATTRIBUTED_ACTS = {json.dumps(attributed)};

/**
 * What an entry of these kinds records if it has a private part.
 * @type {{Map<string, import("#api").Schemas["LedgerEvent"]["meaning"]>}}
 */
export const MEANINGS = new Map({json.dumps(list(MEANINGS.items()))});

/** The kinds and meanings in each group that readers can choose. */
export const GROUPS = {table(groups)};
"""


def protocol() -> str:
    rows = [
        "| Kind | Public fields | Caused by | Correction | Scheme | Format |",
        "| --- | --- | --- | --- | --- | --- |",
    ]
    for kind, event in declared():
        fields = [f"`{name}{'' if required else '?'}: {prose}`" for name, required, _, prose in fields_of(event)]
        correction = f"`{event.correction.kind}`" if event.correction else ""
        cells = f"`{kind}`", ", ".join(fields), event.cause, correction, event.scheme, str(event.since)
        rows.append(f"| {' | '.join(cells)} |")
    before, _, rest = PROTOCOL.read_text().partition(BEGIN)
    return before + BEGIN + "\n" + "\n".join(rows) + "\n\n" + END + rest.partition(END)[2]


def files() -> dict[Path, str]:
    return {SCRIPT: script(), PROTOCOL: protocol()}


if __name__ == "__main__":
    for path, text in files().items():
        path.write_text(text)
