"""Gives generated drafts, lists and ballot files to the last release and to today's code, each on its own server.

It reports whatever is newly refused or read differently. This needs neither root nor a container.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

from tests.support.releases import RELEASE, EarlierCluster, unpack
from tests.support.shortcuts import ROOT, shortcuts
from tests.support.town import PUBLIC

from .inputs import BALLOT_NUMBER, REQUIRED_NAME, generate
from .machine import conclude, say

READER = Path(__file__).with_name("reader.py")


class ChangedReading(NamedTuple):
    kind: str
    case: dict | list
    before: dict
    after: dict

    def __str__(self):
        verdict = "newly refused" if "refusal" in self.after else "read differently"
        return f"{self.kind}, {verdict}: {self.case}\n  before: {self.before}\n  after:  {self.after}"


def readings_of(revision, inputs):
    """Returns how this commit, or without one the working tree, reads each input."""
    with tempfile.TemporaryDirectory(prefix="ballot-release-") as code:
        environment = shortcuts() | (unpack(revision, Path(code)) if revision else {})
        path = os.pathsep.join([environment["PYTHONPATH"], str(ROOT)])
        cluster = EarlierCluster.temporary(nodes=1, settings=PUBLIC | environment)
        try:
            cluster.start()
            (cluster.folder / "inputs.json").write_text(json.dumps(inputs))
            command = [sys.executable, READER, cluster.folder]
            subprocess.run(command, env=os.environ | environment | {"PYTHONPATH": path}, check=True)
            return json.loads((cluster.folder / "readings.json").read_text())
        finally:
            cluster.remove()


def changed_readings(inputs, before, after):
    """Yields the inputs that were accepted before, and no longer mean the same."""
    for kind, cases in inputs.items():
        for case, old, new in zip(cases, before[kind], after[kind], strict=True):
            if "refusal" not in old and old != new:
                yield ChangedReading(kind, case, old, new)


def follows_renumbering(change):
    """Tells whether a rule now stays with its candidate, where 0.7.0 wrongly moved it to somebody else."""
    if change.kind != "office" or "refusal" in change.after:
        return False
    names = {_name_by_place(version["contests"][0]) for version in change.case}
    return names == {_name_on_ballot(change.after)} != {_name_on_ballot(change.before)}


def refuses_unclear_rule(change):
    """Tells whether a rule that could mean two people is refused, where 0.9.0 chose one of them."""
    return change.kind == "office" and "or whoever had that id before" in change.after.get("refusal", "")


def _name_by_place(contest):
    names = {f"k{number}": candidate["name"] for number, candidate in enumerate(contest["candidates"], 1)}
    return names.get(_subject(contest["rules"]))


def _name_on_ballot(reading):
    [question] = reading["questions"]
    subject = _subject(question["rules"])
    return question["options"][subject] if isinstance(subject, int) else subject


def _subject(rules):
    """Returns how generated rules refer to the one candidate whom they name."""
    if "limits" in rules:
        return rules["limits"][0]["candidates"][0]
    return rules.get("none_of_these", rules.get("default_option"))


def loses_ballot_numbers(change):
    """Tells whether the ballots' numbers are no longer a candidate, and all others remain."""
    if change.kind != "grid" or "refusal" in change.after:
        return False
    return change.before["question"]["options"] == [BALLOT_NUMBER, *change.after["question"]["options"]]


def gains_names(change):
    """Tells whether the same addresses now have the names under a heading that 0.7.0 did not know."""
    if change.kind != "list" or "refusal" in change.after or REQUIRED_NAME not in change.case["text"]:
        return False
    return {voter[1] for voter in change.before["voters"]} == {voter[1] for voter in change.after["voters"]}


CORRECTIONS = {
    follows_renumbering: "a renumbered rule stays with its candidate",
    refuses_unclear_rule: "a rule that could mean two people is refused",
    loses_ballot_numbers: "the ballots' numbers are no candidate",
    gains_names: "a form's addition to a heading hides no names",
}


def compare(old, new, seed, count):
    """Returns whether the versions agree, on inputs of every kind."""
    inputs = generate(seed, count)
    before = readings_of(old, inputs)
    changes = list(changed_readings(inputs, before, readings_of(new, inputs)))
    faults = [change for change in changes if not any(applies(change) for applies in CORRECTIONS)]
    for fault in faults:
        print(fault)
    accepted = {kind: sum("refusal" not in reading for reading in before[kind]) for kind in inputs}
    for kind, number in accepted.items():
        say(f"{kind}: {old} accepted {number} of {count}, with {sum(fault.kind == kind for fault in faults)} faults")
    for applies, reason in CORRECTIONS.items():
        say(f"corrected ({sum(map(applies, changes))}): {reason}")
    return all(accepted.values()) and not faults


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.release.readings", description=__doc__)
    parser.add_argument("old", nargs="?", default=RELEASE, help="a commit since 0.6.0; the last release by default")
    parser.add_argument("new", nargs="?", help="a later commit; the working tree by default")
    parser.add_argument("--seed", type=int, default=1, help="draws the inputs")
    parser.add_argument("--count", type=int, default=300, help="how many inputs of each kind")
    return conclude("readings", lambda: compare(**vars(parser.parse_args())))


if __name__ == "__main__":
    sys.exit(main())
