"""What must hold after every step, whatever was done. Each function gets the club, and what its committee sees now."""

import re
from collections import Counter

from ballot.client.api import Refused
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64
from ballot.voting.codes import voter_key
from tests.stateful.club import CONTACT, Club, View
from tests.stateful.members import STAFF
from tests.support.town import refusal


async def no_member_has_two_votes(club: Club, view: View):
    for roll in (view.roll, view.entitled):
        rows = Counter(club.member_of[row["id"]].key for row in roll if row["id"] in club.member_of)
        assert set(rows.values()) <= {1}, f"a member is on the roll twice: {roll}"
    cast = Counter((vote, club.member_of[voter].key) for vote, voter in club.ballots.elements())
    assert set(cast.values()) <= {1}, f"a member has voted twice: {cast}"


async def nobody_votes_both_on_paper_and_online(club: Club, view: View):
    on_paper = [row["id"] for row in view.entitled if row["on_paper"]]
    assert not any(club.ballots[club.vote, voter] for voter in on_paper), "a member has voted twice"
    if view.vote["status"] == "open":
        assert len(on_paper) == view.vote["on_paper"], "a member who is ticked off has left the roll"
    if view.vote["status"] == "tallied":
        tally = (await club.office.clerk.api.ask("GET", f"/api/elections/{b64(club.vote)}/results")).json()["tally"]
        assert tally.get("paper", {"ballots": 0})["ballots"] == view.vote["on_paper"], "paper ballots were not counted"


async def whoever_is_entitled_can_vote_or_is_told_whom_to_ask(club: Club, view: View):
    if view.vote["status"] != "open":
        return
    eli = club.members["eli"]
    ways_in = {row["email"] for row in view.entitled if row["email"]} | {eli.codes[-1]}
    offered = {voter for way_in in ways_in for voter in await club.ballots_for(way_in)}
    # In a meeting, a new code counts from the next vote on. Until then it gets no ballot, nor one by proxy.
    waiting = {row["id"] for row in view.entitled if row["key"] not in (None, b64(voter_key(eli.codes[-1]).public))}
    waiting |= {proxy["member"]["id"] for proxy in view.proxies if proxy["holder"]["id"] in waiting}
    stuck = [row for row in view.entitled if not row["status"] and row["id"] not in offered]
    assert [row for row in stuck if not (club.is_meeting and row["id"] in waiting)] == [], "nobody can cast these"
    status = await club.office.clerk.api.ask("GET", f"/api/elections/{b64(club.vote)}/status")
    assert status.json()["contact"] == CONTACT


async def whoever_lost_a_role_has_lost_its_power(club: Club, view: View):
    for name in STAFF:
        power = club.power_of(name)
        requests = [("GET", "roll", None)] * (power is None)
        requests += [("PUT", "retention", {"until": None}), ("POST", "cancel", {})] * (power != "organiser")
        for election in {club.election, club.vote}:
            for method, what, fields in requests:
                try:
                    await club.office.staff[name].api.ask(method, f"/api/elections/{b64(election)}/{what}", fields)
                except Refused as refused:
                    assert refused.status in (403, 404), f"{name} got as far as {refused}"
                else:
                    raise AssertionError(f"{name} may no longer {method} {what}, and did")


async def a_teller_does_nothing_else(club: Club, view: View):
    if not club.has_teller:
        return
    api, vote = club.office.teller.api, f"/api/elections/{b64(club.vote)}"
    requests = [("GET", f"{club.path}/roll"), ("POST", f"{vote}/close"), ("POST", f"{club.meeting_path}/adjourn")]
    for method, path in requests:
        assert await refusal(api.ask(method, path, {} if method == "POST" else None)) == "NotOrganiser"


async def nobody_outside_the_committee_can_tie_an_id_to_a_person(club: Club, view: View):
    """No answer has a member's id, if it or its request names that member: short of a proxy that was agreed."""
    exchanges, club.town.line.exchanges = club.town.line.exchanges, []
    committee = {account.api.bearer for account in (club.office.admin, club.office.clerk, *club.office.staff.values())}
    for exchange in exchanges:
        if exchange.token in committee:
            continue
        if exchange.token == club.office.teller.api.bearer and "/paper" in exchange.request:
            continue  # `tick_off_as_teller` checks that only a teller gets this answer.
        if exchange.request.startswith("POST /api/auth/personal-link"):
            continue  # The link itself has the id, and `a_link_works_until_its_member_leaves_the_roll` checks the rest.
        own = club.tokens[exchange.token].members if exchange.token in club.tokens else ()
        for voter, member in club.member_of.items():
            is_allowed = member.key in own or any(frozenset((key, member.key)) in club.agreed for key in own)
            is_tied = voter in exchange.answer and member.is_named_in(exchange.request + exchange.answer)
            assert is_allowed or not is_tied, f"{own or 'a stranger'} learned the id of {member.key}: {exchange}"


async def a_link_works_until_its_member_leaves_the_roll(club: Club, view: View):
    """A correction counts as leaving. The link is then dead for good, and so is every login that it made."""
    addresses = {row["id"]: row["email"] for row in view.roll if row["email"]}
    for link in club.inbox.links(club.election):
        link.has_ended |= link.voter not in addresses
        try:
            account = (await club.login(link.url)).account
        except Refused as refused:
            # Unseen, a member may have left and returned: while the mail was on its way, or in a race.
            assert link.has_ended or link.login is None or club.is_racing, f"a link ended for no reason: {refused}"
            link.has_ended = True
            if link.login is not None:
                assert await refusal(link.login.api.ask("GET", f"{club.path}/proxy")) == "InvalidToken"
        else:
            assert not link.has_ended, "a link that had ended works"
            assert (b64(account.id), account.email) == (link.voter, addresses[link.voter])
            link.login = link.login or account


async def a_link_gives_one_members_ballots_and_nothing_else(club: Club, view: View):
    """What a link may not do is the same for all, so one of them tries it at each step, in turn."""
    links = [link for link in club.inbox.links(club.election) if link.login and not link.has_ended]
    if not links:
        return
    api = links[next(club.link_turns) % len(links)].login.api
    assert await refusal(api.ask("GET", f"{club.path}/roll")) == "OnlyForVoting"
    for election in (await api.ask("GET", "/api/elections")).json()["elections"]:
        assert b64(club.election) in (election["id"], election["meeting"]), "a link shows another election"
    if view.vote["status"] == "open":
        for link in links:
            voters = (await link.login.api.ask("GET", f"/api/elections/{b64(club.vote)}")).json()["voters"]
            own = [voter["id"] for voter in voters if not voter["as_proxy"]]
            assert own == [row["id"] for row in view.entitled if row["id"] == link.voter]


async def guests_and_the_excluded_have_no_vote(club: Club, view: View):
    if view.vote["status"] != "draft":
        assert not club.barred[club.vote] & {row["id"] for row in view.entitled}
    assert [voter for vote, voter in club.ballots if voter in club.barred[vote]] == []


async def an_annulled_vote_stays_with_its_reason(club: Club, view: View):
    for vote, reason in club.annulled.items():
        shown = (await club.office.clerk.api.ask("GET", f"/api/elections/{b64(vote)}")).json()
        assert [it["text"] for it in shown["corrections"] if it["kind"] == "annulled"] == [reason]
        assert shown["status"] != "open"


async def only_giver_and_holder_read_instructions(club: Club, view: View):
    for exchange in club.town.line.exchanges:
        own = club.tokens[exchange.token].members if exchange.token in club.tokens else ()
        for pair in re.findall(r"Instructions of (\w+) to (\w+)\.", exchange.answer):
            assert {key.lower()[::-1] for key in pair} & set(own), f"{own or 'a stranger'} read {exchange}"


async def a_named_vote_shows_every_answer_after_the_count_and_none_before(club: Club, view: View):
    """`nobody_outside_the_committee_can_tie_an_id_to_a_person` sees what the member is told here."""
    if not view.vote["eid"]:
        return
    read = Organiser(club.office.clerk.api).named_votes
    if view.vote["scheme"] != "open":
        assert await refusal(read(club.vote)) == "WrongElection"
    elif view.vote["status"] == "tallied":
        given = {voter: [[answer]] for (vote, voter), answer in club.named_answers.items() if vote == club.vote}
        listed = [line for line in await read(club.vote) if not line["offline"]]
        assert {line["member"]["id"]: line["answers"] for line in listed} == given
        for address in [row["email"] for row in view.entitled if row["email"]][:1]:
            await Organiser((await club.login(address)).account.api).named_votes(club.vote)
    elif view.vote["status"] in ("open", "cancelled"):
        assert await refusal(read(club.vote)) == "NotPublished"


async def a_count_that_waits_stays_sealed(club: Club, view: View):
    if view.vote["count_waits"] and not view.vote["count_allowed_at"]:
        assert view.vote["status"] != "tallied" and not (view.vote["opened"] or view.vote["keys_missing"])
        assert not any(trustee["released_at"] for trustee in view.vote["trustees"])


async def whoever_has_withdrawn_is_not_elected(club: Club, view: View):
    if view.vote["status"] == "tallied" and any(view.vote["withdrawn"]):
        results = (await club.office.clerk.api.ask("GET", f"/api/elections/{b64(club.vote)}/results")).json()
        for withdrawn, outcome in zip(view.vote["withdrawn"], results["outcome"], strict=True):
            assert outcome["withdrawn"]["options"] == withdrawn and set(withdrawn).isdisjoint(outcome["winners"])


async def a_count_that_a_later_round_followed_is_labelled(club: Club, view: View):
    if view.vote["status"] == "tallied" and view.vote["first_round"]:
        results = (await club.office.clerk.api.ask("GET", f"/api/elections/{view.vote['first_round']}/results")).json()
        for decision, basis in zip(results["decision"] or (), results["basis"], strict=False):
            assert basis["counts"] or decision["rounds"][-1]["election"] == view.vote["first_round"]


async def a_member_is_nominated_once_and_supports_once(club: Club, view: View):
    def members(people):
        return Counter(key for person in people if person for key, it in club.members.items() if it.is_in(person))

    entries = view.nominations["nominations"] if view.nominations else []
    on_roll = {row["id"] for row in view.roll}
    nominees = [entry["member"] for entry in entries if entry["member"] and entry["member"]["id"] in on_roll]
    assert set(members(nominees).values()) <= {1}, f"a member is nominated twice: {entries}"
    for entry in entries:
        assert set(members([entry["member"], *entry["supporters"]]).values()) <= {1}, f"counted twice: {entry}"
        assert entry["supporter_count"] == len(entry["supporters"])


async def exactly_the_accepted_nominees_are_elected(club: Club, view: View):
    if view.nominations and view.election["status"] == "draft":
        accepted = [entry for entry in view.nominations["nominations"] if entry["state"] == "accepted"]
        assert all(entry["version"] and entry["supporter_count"] for entry in accepted), "consent or support is missing"
        if view.nominations["on_ballot"]:
            elected = [name for seats in view.election["unopposed"] for name in seats["names"]]
            assert sorted(elected) == sorted(entry["name"] for entry in accepted)
    elif view.nominations:
        assert view.nominations["on_ballot"], "it was opened before its nominations were finished"


async def a_member_sees_only_her_own_and_accepted_nominations(club: Club, view: View):
    """Or one that she supports. Nobody here lists a nomination for all to see."""
    for row in [row for row in view.roll if row["email"] and view.nominations][:1]:
        api = (await club.login(row["email"])).account.api
        for entry in (await api.ask("GET", f"{club.nominations_path}/own?voter={row['id']}")).json()["nominations"]:
            assert entry["own"] or entry["state"] == "accepted" or (entry["supported"] and entry["version"])
            assert entry["member"] is None and entry["supporters"] is None


async def personal_links_keep_their_promises(club: Club, view: View):
    await a_link_works_until_its_member_leaves_the_roll(club, view)
    await a_link_gives_one_members_ballots_and_nothing_else(club, view)


async def no_answer_gave_anything_away(club: Club, view: View):
    """It reads the answers that `INVARIANTS` got too, so it comes after them."""
    await only_giver_and_holder_read_instructions(club, view)
    await nobody_outside_the_committee_can_tie_an_id_to_a_person(club, view)


INVARIANTS = (
    a_count_that_waits_stays_sealed,
    whoever_has_withdrawn_is_not_elected,
    a_count_that_a_later_round_followed_is_labelled,
    a_named_vote_shows_every_answer_after_the_count_and_none_before,
    personal_links_keep_their_promises,
    no_member_has_two_votes,
    nobody_votes_both_on_paper_and_online,
    whoever_is_entitled_can_vote_or_is_told_whom_to_ask,
    whoever_lost_a_role_has_lost_its_power,
    a_teller_does_nothing_else,
    guests_and_the_excluded_have_no_vote,
    an_annulled_vote_stays_with_its_reason,
    a_member_is_nominated_once_and_supports_once,
    exactly_the_accepted_nominees_are_elected,
    a_member_sees_only_her_own_and_accepted_nominations,
)
"""They are checked at the same time."""
