"""The report of a drill: each step with what was done and seen, and the verdict."""

from typing import Annotated

import msgspec

from ..voting.descriptions import doc


class Step(msgspec.Struct):
    what: Annotated[str, doc("What was done or checked, in English.")]
    saw: Annotated[str, doc("What happened.")] = ""
    ms: Annotated[float, doc("How long it took, in milliseconds.")] = 0.0
    ok: Annotated[bool, doc("It went as it should.")] = True


class DrillResult(msgspec.Struct):
    drill: Annotated[str, doc("The drill's name.")]
    passed: Annotated[bool, doc("The cluster did all that the drill expects.")]
    seconds: Annotated[float, doc("How long it took.")]
    steps: list[Step]
    measured: Annotated[dict[str, float], doc("Numbers by name. Each name ends with its unit.")]
