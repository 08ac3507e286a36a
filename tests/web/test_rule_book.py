"""Both verifiers take an event through their topics in the same order."""

import pytest

from ballot.voting import events
from ballot.voting.election.book import RULES, topic_of
from ballot.voting.scheme import SCHEME_NAMES
from tests.support import node

BOOK = """
import { readdirSync } from "node:fs";
import { AFTER_SCHEME, BEFORE_SCHEME } from "./web/lib/audit/topics.mjs";
const [names, ofSchemes] = [new Map(), []];
for (const owner of ["election", ...SCHEMES]) {
  const folder = owner === "election" ? "./web/lib/audit/election" : `./web/schemes/${owner}/audit`;
  for (const file of readdirSync(folder)) {
    const module = await import(`${folder}/${file}`);
    for (const [name, topic] of Object.entries(module)) names.set(topic, `${owner}.${name.toLowerCase()}`);
    ofSchemes.push(...(module.AUDIT?.topics ?? []));
  }
}
const topics = {};
for (const topic of [...BEFORE_SCHEME, ...ofSchemes, ...AFTER_SCHEME])
  for (const [kind, { rules }] of Object.entries(topic)) if (rules) (topics[kind] ??= []).push(names.get(topic));
console.log(JSON.stringify({ topics }));
"""
IN_PYTHON = {
    "election.attestation": ["election.opening", "election.count"],
    "election.count_gate": ["election.count"],
    "election.motions": ["election.exclusions", "election.annulment"],
    "mixnet.steps": ["mixnet.counting"],
    **{f"election.{name}": ["election.opening"] for name in ("drafts", "roll_call", "meetings", "second_round")},
}
"""Where Python has the rules of these topics, if not in a topic of the same name."""


@pytest.fixture(scope="module")
def javascript():
    [book] = node.evaluate(BOOK.replace("SCHEMES", str(list(SCHEME_NAMES))))
    return book


def runs(topics):
    return [topic for before, topic in zip([None, *topics], topics, strict=False) if topic != before]


def test_topics_that_share_an_event_come_in_the_same_order(javascript):
    for name, kind in events.KINDS.items():
        if len(ours := runs([*map(topic_of, RULES[kind])])) > 1:
            theirs = [same for topic in javascript["topics"][name] for same in (topic, *IN_PYTHON.get(topic, ()))]
            assert runs([topic for topic in theirs if topic in ours]) == ours, name


def test_a_rule_for_all_elections_is_not_left_to_one_scheme(javascript):
    """JavaScript runs a scheme's topics only in its own elections."""
    asking_the_scheme = {"ElectionOpened", "PrivateErased", "TallyPublished"}  # Through the methods of `Scheme`.
    for name, kind in events.KINDS.items():
        if not kind.scheme and name not in asking_the_scheme:
            ours, theirs = (
                {topic.partition(".")[0] for topic in topics} - {"election"}
                for topics in (map(topic_of, RULES[kind]), javascript["topics"].get(name, ()))
            )
            assert theirs == ours, name
