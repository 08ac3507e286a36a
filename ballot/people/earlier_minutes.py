"""The minutes as version 0.3 laid them out, in English, from the facts that `minutes --json` prints.

Programs call these functions, and the commands use them with a server that cannot word the minutes itself.
"""

from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from ..replay.audit.show import WAYS
from ..replay.corrections import correction_words, period
from ..reports.catalogue import catalogue, fraction, rounded_percent
from ..reports.count import CountReport
from ..reports.statements.doubts import unconfirmed_statement
from ..reports.wording import worded
from ..voting.counting.words import figure_of
from ..voting.definitions.moment import zone_of
from .named_votes import is_named, named_lines
from .proxy_words import proxy_lines
from .results import Results, question_lines, record_in, took_part

Fields = Mapping[str, Any]
SIGNATURES = ("Place and date", "Chair of the meeting", "Secretary")


def election_minutes(election: Fields, results: Results, proxies: Fields | None = None) -> str:
    """`proxies`: what GET …/proxies answers the committee."""
    facts = [f"Opened: {_dated(results['began'], election)}", f"Closed: {_dated(results['ended'], election)}"]
    facts += [f"Voted by proxy: {election['proxies_used']}"] if election.get("proxies") else []
    return _sheet(
        election, [*facts, *_vote(election, results, ""), *_proxies(proxies)], [f"Reference: {election['eid']}"]
    )


def meeting_minutes(minutes: Fields, proxies: Fields | None = None) -> str:
    """`minutes`: what GET /api/meetings/ID/minutes answers."""
    meeting = minutes["meeting"]
    settings, votes = meeting["list"], {one["id"]: one for one in meeting["votes"]}
    lines, references = list(_meeting_facts(meeting, minutes["attended"])), []
    for number, held in enumerate(minutes["held"], 1):
        results, vote = held["results"], votes[held["id"]]
        began, ended = (_dated(results[name], settings) for name in ("began", "ended"))
        lines += ["", f"Vote {number}: {results['title']}"]
        lines += [f"From {began} to {ended}" if results["ended"] else f"Opened: {began}"]
        lines += _presence(held["presence"], meeting["quorum_by"])
        lines += [f"Voted by proxy: {held['by_proxy']}"] if vote["proxies"] else []
        own = [one for one in vote["corrections"] if not one.get("on_list")]
        lines += _vote({**vote, "corrections": own}, results, f"{number}.")
        references.append(f"Reference of vote {number}: {vote['eid']}")
    return _sheet({**settings, "title": meeting["title"]}, lines + _proxies(proxies), references)


def _meeting_facts(meeting: Fields, attended: int) -> Iterator[str]:
    settings, members, weight = meeting["list"], meeting["presence"]["members"], meeting["presence"]["members_weight"]
    is_cancelled = meeting["state"] == "ended" and not meeting["ended_at"]
    yield f"Began: {_dated(meeting['began_at'], settings)}"
    yield "The meeting was cancelled." if is_cancelled else f"Ended: {_dated(meeting['ended_at'], settings)}"
    yield f"Members: {members}, of whom {attended} came"
    if weight != members:
        yield f"Their votes together: {figure_of(weight)}"
    if lost_at := meeting.get("code_file_lost_at"):
        yield f"The code file was declared lost on {_dated(lost_at, settings)}."
        yield "From then on, votes were opened and closed without its signature."
    yield from _corrections(settings)


def _presence(presence: Fields, quorum_by: str) -> Iterator[str]:
    weight, whole, needed = presence["present_weight"], presence["members_weight"], presence["needed"]
    is_weighted = (weight, whole) != (presence["present"], presence["members"])
    is_of_shares = is_weighted and needed is not None and quorum_by == "weight"
    yield f"Present or represented: {presence['present']} of {presence['members']} members"
    if is_weighted:
        share = rounded_percent(weight, whole, [fraction(needed, whole)] if is_of_shares else [])
        yield f"Shares present: {figure_of(weight)} of {figure_of(whole)} ({figure_of(share)} %)"
    if needed is not None:
        verdict = "Quorum reached" if presence["has_quorum"] else "No quorum"
        yield f"{verdict}." if is_of_shares else f"{verdict} (needed: {figure_of(needed)})."


def _proxies(shown: Fields | None) -> list[str]:
    listed = proxy_lines(shown) if shown else []
    return ["", f"Proxies: {len(listed)}", *(f"   {line}" for line in listed)] if listed else []


def _sheet(election: Fields, lines: list[str], references: list[str]) -> str:
    head = [*filter(None, [election["organised_by"]]), f"Minutes: {election['title']}", ""]
    signatures = [f"\n{name}: {'_' * 40}" for name in SIGNATURES]
    return "\n".join([*head, *lines, *signatures, "", *_annex(election), *references])


def _annex(election: Fields) -> Iterator[str]:
    trustees = ", ".join(trustee["name"] for trustee in election["trustees"] if not trustee["node"])
    yield "Annex: how to verify the result"
    yield f"Anybody can count again: on the page /check/#{election['id']}, or with `ballot replay audit SERVER`."
    yield f"Voters signed in {WAYS[election['way']]}."
    if not is_named(election):
        yield f"Keys to the ballots: {trustees or 'held by the voting service'}"
    if election["fingerprint"]:
        yield f"Fingerprint of the organiser's key: {election['fingerprint']}"


def _on_paper(results: Results) -> Iterator[str]:
    if paper := results.get("paper"):
        count, second = results["accounting"]["on_paper"], " and confirmed by another" * paper["confirmed"]
        slips = paper.get("slips", 0)  # An earlier server does not say.
        if not paper["by_hand"]:
            yield f"On paper: {count}, entered by one organiser{second}"
        else:
            yield from [f"On paper slips: {slips}"] if slips else []
            yield from [f"By hand: {count - slips}"] if count > slips or not slips else []
        if paper["exposed"]:
            yield f"Paper ballots that were too few to be sure of their secrecy: {paper['exposed']}"


def _vote(election: Fields, results: Results, numbered: str) -> Iterator[str]:
    figures = results["accounting"]
    yield from ["Named vote"] if is_named(election) else []
    yield f"Entitled: {figures['roll']}"
    yield f"Took part: {took_part(results)} ({figure_of(rounded_percent(took_part(results), figures['roll']))} %)"
    yield from _on_paper(results)
    if results["tally"] is None:
        yield f"Not counted: it is {results['status']}."
    else:
        which = "Online ballots" if results.get("paper") else "Ballots"
        yield f"{which}: {figures['valid']} valid, {figures['invalid']} invalid"
        if not results["final"]:
            yield worded(catalogue("en"), unconfirmed_statement(is_disputed=results.get("disputed", False)))
        yield from _secrecy(results.get("exposed", 0), results.get("alone", 0))
        yield from _decisions(results, numbered)
    yield from _count_wait(election)
    yield from _corrections(election)


def _count_wait(election: Fields) -> Iterator[str]:
    if time := election.get("counts_at"):
        yield f"Count: set for {_dated(time, election)}"
    elif election.get("count_waits"):
        yield "Count: held back until an organiser started it"


def _secrecy(exposed: int, alone: int) -> Iterator[str]:
    if alone:
        yield f"Votes that were not secret: {alone}. Nobody else who took part had the same weight and group."
    if few := exposed - alone:
        yield f"Votes that may not have been secret: {few}. Fewer than five took part with their weight and group."


def _corrections(election: Fields) -> Iterator[str]:
    for one in election["corrections"]:
        before, after = (one[name] and _local(one[name], election) for name in ("from", "to"))
        words = correction_words(one["kind"], one["text"] or "", before, after, one.get("count") or 0)
        last = _dated(one["last_at"], election) if one.get("last_at") else None
        yield f"Corrected on {period(_dated(one['at'], election), last)}: {words}"


def _decisions(results: Results, numbered: str) -> Iterator[str]:
    record = record_in(results)
    for number, question in enumerate(record.questions):
        count = record.signed_count(number)
        method = CountReport(catalogue("en"), question, count.result, count.outcome).method()
        lines = [*question_lines(record, number), method, *named_lines(question, number, results.get("named", []))]
        yield from ("", f"{numbered}{number + 1}. {question.text}")
        yield from (f"   > {line}" for line in question.full_text.splitlines())
        yield from (f"   {line}" for line in lines if line)


def _local(time: str, election: Fields) -> datetime:
    return datetime.fromisoformat(time).astimezone(zone_of(election["time_zone"] or "UTC"))


def _dated(time: str | None, election: Fields) -> str:
    return f"{_local(time, election):%Y-%m-%d %H:%M %Z}" if time else "-"
