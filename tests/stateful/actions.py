"""What people do. To add an action, write a function here; `action` says what its arguments are drawn from.

An action makes at most one change, so that a refusal of it must change nothing. Any refusal is allowed, unless the
action asserts otherwise. `by` picks one of the organisers, and `age` says how stale their page is.
"""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass

from hypothesis import strategies as st

from ballot.client.api import Refused
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.demo.trustees import take_part
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.codes import voter_key
from tests.stateful.club import CHAIR, MOTION, Club, skip
from tests.stateful.invariants import a_count_that_waits_stays_sealed
from tests.stateful.members import MEMBERS, STAFF
from tests.support.waiting import PATIENCE_S
from tests.world.keys import quick_ballot_key
from tests.world.paper import batch

anybody = st.sampled_from(list(MEMBERS))
somebody = st.none() | anybody
"""None stands for the member of the step before: faults need several things to happen to one member."""
staff = st.sampled_from(STAFF)
turns = st.integers(0, 1)
ages = st.integers(0, 3)


@dataclass(frozen=True)
class Step:
    function: Callable
    arguments: dict

    def __repr__(self):
        return f"{self.function.__name__}({', '.join(f'{name}={it!r}' for name, it in self.arguments.items())})"


@dataclass(frozen=True)
class Action:
    """`weight`: how often it comes, beside the others. Only an action that `may_race` runs together with another."""

    function: Callable
    arguments: dict[str, st.SearchStrategy]
    weight: int
    may_race: bool


ACTIONS: list[Action] = []


def action(weight=1, /, *, may_race=True, **arguments):
    def add(function):
        ACTIONS.append(Action(function, arguments, weight, may_race))
        return function

    return add


@action()
async def wait(club: Club):
    """It comes first, because Hypothesis begins with long runs of the first choice."""
    skip("nothing happens")


# -- the draft and the roll


@action(by=turns, age=ages, field=st.sampled_from(["title", "description"]))
async def edit_draft(club: Club, by, age, field):
    """The console sends the whole form, with the version that it was filled from."""
    shown, now = club.tab(age).election, club.tab(0).election
    form = {name: shown[name] for name in ("title", "description", "version")}
    await club.ask(by, "PATCH", "", form | {field: f"Text {next(club.town.numbers)}"})
    assert (shown["title"], shown["description"]) == (now["title"], now["description"]), "an edit was undone"


async def change_row(club: Club, by, age, who, versioned, fields):
    """Without `fields` it removes the row. Programs of earlier versions name no version."""
    member, now = club.members[who], club.tab(0).roll
    row = club.tab(age).row_of(member)
    if fields:
        await club.ask(by, "PATCH", f"/roll/{row['id']}", fields | ({"version": row["version"]} if versioned else {}))
    else:
        await club.ask(by, "DELETE", f"/roll/{row['id']}" + (f"?version={row['version']}" if versioned else ""))
    newer = [it for it in now if member.is_in(it) and (it["email"], it["weight"]) != (row["email"], row["weight"])]
    if versioned and newer and not club.is_racing:
        assert newer[0] in (await club.look()).roll, "a stale page has overwritten a newer row"


def new_address(club: Club, who: str) -> str:
    known = club.members[who].addresses or skip(f"{who} has no mailbox")
    return f"{who}{next(club.town.numbers)}@{known[0].partition('@')[2]}"


@action(3, by=turns, age=ages, who=somebody, versioned=st.booleans())
async def correct_address(club: Club, by, age, who, versioned):
    address = new_address(club, who)
    await change_row(club, by, age, who, versioned, {"email": address})
    club.members[who].addresses.append(address)


@action(2, by=turns, age=ages, who=somebody, versioned=st.booleans())
async def change_address_back(club: Club, by, age, who, versioned):
    addresses = club.members[who].addresses
    earlier = addresses[-2] if len(addresses) > 1 else skip("the address was never corrected")
    await change_row(club, by, age, who, versioned, {"email": earlier})
    addresses.append(earlier)


@action(by=turns, kind=st.sampled_from(["invitation", "reminder"]))
async def send_mail(club: Club, by, kind):
    await Organiser(club.organiser(by).api).mail(club.election, kind)


@action(3, by=turns, age=ages, who=somebody, versioned=st.booleans(), weight=st.integers(1, 2))
async def save_weight(club: Club, by, age, who, versioned, weight):
    await change_row(club, by, age, who, versioned, {"weight": weight})


@action(by=turns, age=ages, who=somebody, versioned=st.booleans())
async def remove(club: Club, by, age, who, versioned):
    await change_row(club, by, age, who, versioned, None)


@action(by=turns, age=ages, who=somebody, gone=anybody)
async def replace_list(club: Club, by, age, who, gone):
    """In the new list one member has moved, another has left, and all the others are there."""
    shown, address = club.tab(age), new_address(club, who)
    if who == gone:
        skip("whoever has left has not moved")
    missing = [member for member in club.members.values() if not any(map(member.is_in, shown.roll))]
    changes = {
        "version": shown.roll_version,
        "change": [{"id": shown.row_of(club.members[who])["id"], "email": address}],
        "remove": [shown.row_of(club.members[gone])["id"]],
        "add": [club.line(member) for member in missing],
    }
    await club.ask(by, "POST", "/roll/changes", changes)
    club.members[who].addresses.append(address)


@action(2, by=turns, address=st.sampled_from([0, -1]), shouting=st.booleans())
async def upload_again(club: Club, by, address, shouting):
    """The list as it first was, or as it is now."""
    lines = [club.line(member, address, shouting=shouting) for member in club.members.values()]
    await club.ask(by, "POST", "/roll", {"voters": lines})


@action(by=turns, age=ages, may_race=False)
async def replace_code(club: Club, by, age):
    member, code = club.members["eli"], club.new_code()
    voter = unb64(club.tab(age).row_of(member)["id"])
    await Organiser(club.organiser(by).api, club.key).give_codes(club.election, [(voter, voter_key(code).public)])
    member.codes.append(code)


# -- proxies and attendance


def name_of(club: Club, who: str) -> str:
    return club.members[who].number or club.members[who].addresses[-1]


@action(by=turns, who=somebody, holder=anybody)
async def record_proxy(club: Club, by, who, holder):
    giver, receiver = (club.tab(0).row_of(club.members[key])["id"] for key in (who, holder))
    await Organiser(club.organiser(by).api, club.key).proxies(club.election).record(giver, receiver)
    club.agreed.add(frozenset((who, holder)))


async def own_proxies(club: Club, who: str):
    login = await club.newest_login(club.members[who])
    return Voter(login.account, club.town.log(), MemoryStore(), code=login.code).proxies(club.election)


@action(2, who=somebody, holder=anybody)
async def give_proxy(club: Club, who, holder):
    await (await own_proxies(club, who)).give(name_of(club, holder), club.tab(0).row_of(club.members[who])["id"])


@action(2, accepts=st.sampled_from([True, True, False]))
async def answer_offer(club: Club, accepts):
    """The first member who finds an offer on their page."""
    for holder in club.members.values():
        api = (await club.newest_login(holder)).account.api
        for offer in (await api.ask("GET", f"{club.path}/proxy")).json()["offers"]:
            givers = [key for key, member in club.members.items() if member.is_in(offer["member"])]
            if holder.is_in(offer["holder"]):
                await api.ask("POST" if accepts else "DELETE", f"{club.path}/proxy/offers/{offer['id']}", {})
                club.agreed |= {frozenset((giver, holder.key)) for giver in givers if accepts}
                return
    skip("no proxy is offered")


@action(who=somebody)
async def take_proxy_back(club: Club, who):
    await (await own_proxies(club, who)).take_back(club.tab(0).row_of(club.members[who])["id"])


@action(3, who=somebody, present=st.sampled_from([True, True, False]))
async def come_or_go(club: Club, who, present):
    path, member = f"{club.meeting_path}/attendance", club.members[who]
    fields = {"present": present, "voter": club.tab(0).row_of(member)["id"]}
    await (await club.newest_login(member)).account.api.ask("POST", path, fields)


@action(by=turns, age=ages, who=somebody, present=st.booleans())
async def mark(club: Club, by, age, who, present):
    path = f"{club.meeting_path}/attendance/{club.tab(age).row_of(club.members[who])['id']}"
    await club.organiser(by).api.ask("PUT", path, {"present": present})


@action(by=turns, age=ages, who=somebody)
async def take_mark_back(club: Club, by, age, who):
    path = f"{club.meeting_path}/attendance/{club.tab(age).row_of(club.members[who])['id']}"
    await club.organiser(by).api.ask("DELETE", path)


@action(2, by=turns, age=ages, who=somebody, guest=st.sampled_from([True, True, False]))
async def mark_guest(club: Club, by, age, who, guest):
    path = f"{club.meeting_path}/guests/{club.tab(age).row_of(club.members[who])['id']}"
    await club.organiser(by).api.ask("PUT" if guest else "DELETE", path)


@action(2, by=turns, itself=st.booleans(), may_race=False)
async def instruct(club: Club, by, itself):
    """For the first proxy. The text says between whom it is: backwards, so that it names nobody."""
    [proxy, *_] = club.tab(0).proxies or skip("there is no proxy")
    giver, holder = (club.member_of.get(proxy[part]["id"]) or skip("erased") for part in ("member", "holder"))
    api = (await club.newest_login(giver)).account.api if itself else club.organiser(by).api
    path = f"{club.path}/{'proxy/given' if itself else 'proxies'}/{proxy['member']['id']}/instructions"
    await api.ask("PUT", path, {"text": f"Instructions of {giver.key.upper()[::-1]} to {holder.key.upper()[::-1]}."})


@action(by=turns, resume=st.sampled_from([True, True, True, False]), may_race=False)
async def adjourn(club: Club, by, resume):
    shown = await club.organiser(by).api.ask("POST", f"{club.meeting_path}/adjourn", {})
    assert shown.json()["presence"]["present"] == 0
    if resume:
        await club.organiser(by).api.ask("POST", f"{club.meeting_path}/resume", {})


# -- the agenda


@action(by=turns)
async def add_item(club: Club, by):
    await club.organiser(by).api.ask("POST", f"{club.meeting_path}/items", {"title": "A report"})


@action(by=turns, may_race=False)
async def write_notes(club: Club, by):
    """On the first item. No other notes change."""
    api, path, text = club.organiser(by).api, club.meeting_path, f"Notes {next(club.town.numbers)}"
    [item, *_] = (await api.ask("GET", path)).json()["agenda"]["items"] or skip("the agenda is empty")
    notes = (await api.ask("GET", f"{path}/notes")).json()["notes"]
    saved = await api.ask("PUT", f"{path}/items/{item['id']}/notes", {"text": text})
    assert saved.json()["notes"] == notes | {item["id"]: text}


@action(by=turns, may_race=False)
async def write_remarks(club: Club, by):
    """The minutes can be written in any state, and have the newest remarks."""
    api, path = club.organiser(by).api, f"/api/elections/{b64(club.election)}"
    text, version = f"Remarks {next(club.town.numbers)}", (await api.ask("GET", f"{path}/remarks")).json()["version"]
    await api.ask("PUT", f"{path}/remarks", {"remarks": {"text": text}, "version": version})
    assert text in str((await api.ask("GET", f"{path}/minutes")).json())


@action(2, by=turns, age=ages, who=somebody, excluded=st.sampled_from([True, True, False]), may_race=False)
async def exclude(club: Club, by, age, who, excluded):
    if not club.is_meeting or club.vote == club.election:
        skip("no vote of a meeting is at hand")
    voter = club.tab(age).row_of(club.members[who])["id"]
    api, path = club.organiser(by).api, f"/api/elections/{b64(club.vote)}/exclusions/{voter}"
    await (api.ask("PUT", path, {"reason": "It concerns them."}) if excluded else api.ask("DELETE", path))
    is_changed = excluded != (voter in club.barred[club.vote])
    assert club.tab(0).vote["status"] == "draft" or not is_changed, "an exclusion changed after the opening"
    (club.barred[club.vote].add if excluded else club.barred[club.vote].discard)(voter)


@action(by=turns, may_race=False)
async def annul(club: Club, by):
    if not club.is_meeting or club.vote == club.election:
        skip("no vote of a meeting is at hand")
    reason = f"Reason {next(club.town.numbers)}"
    repeat = await Organiser(club.organiser(by).api).chair(club.election).annul(club.vote, reason)
    club.diary[repeat].repeats, club.diary[repeat].amends = b64(club.vote), club.diary[club.vote].amends
    club.annulled[club.vote], club.vote = reason, repeat


# -- voting


@action(6, who=anybody, by_link=st.booleans())
async def vote(club: Club, who, by_link):
    """With every link, mailbox and code that the member ever had, and for everybody whom the page offers."""
    if club.tab(0).vote["status"] != "open":
        skip("no vote is open")
    member = club.members[who]
    for way_in in (club.links_of(member) if by_link else []) + member.addresses + member.codes:
        for voter_id in await club.ballots_for(way_in):
            login, store = await club.login(way_in), MemoryStore()
            voter = Voter(login.account, club.town.log(store=store), store, quick_ballot_key, voter_id, login.code)
            answer = len(club.ballots) % min(2, len(club.tab(0).vote["questions"][0]["options"]))
            try:
                await club.town.vote(voter, election := await voter.fetch_election(club.vote), [answer])
            except Refused as refused:
                assert club.is_racing, f"{who} was offered a ballot, and then refused: {refused}"
            else:
                club.ballots[club.vote, voter_id] += 1
                club.diary[club.vote].answers[voter_id] = answer
                club.named_answers |= {(club.vote, voter_id): answer} if election.is_named else {}


@action(3, by=turns, age=ages, who=somebody, undo=st.sampled_from([False, False, True]))
async def tick_off(club: Club, by, age, who, undo):
    """A member votes on paper or by hand, or did not after all."""
    voter = unb64(club.tab(age).row_of(club.members[who])["id"])
    await Organiser(club.organiser(by).api).tick_paper_voters(club.vote, [voter], undo=undo)
    club.diary[club.vote].ticked_by |= {} if undo else {b64(voter): club.organiser(by).email}


async def enter_paper_ballots(club: Club, by):
    """All say yes. A teller enters that, if there is one. The other organiser confirms it, if it takes one."""
    account = club.office.teller if club.has_teller else club.organiser(by)
    organiser, club.diary[club.vote].entered_by = Organiser(account.api), account.email
    voters = (await organiser.paper(club.vote))["voters"]
    batches = [batch([unb64(voter["id"])], [[0]], weight=voter["units"]) for voter in voters]
    entered = (await organiser.enter_paper_ballots(club.vote, batches))["entered"]
    if not entered["final"]:
        assert (await organiser.results(club.vote))["tally"] is None, "it was counted before the confirmation"
        await Organiser(club.organiser(by + 1).api).confirm_paper_ballots(club.vote, unb64(entered["digest"]))


def now_and_then_secret(club: Club):
    """In a meeting of named votes, a secret one follows each named one."""
    follows_named = club.vote != club.election and club.tab(0).vote["scheme"] == "open"
    return {"scheme": "blind"} if follows_named else {}


@action(3, by=turns, may_race=False)
async def open_vote(club: Club, by):
    """In a meeting, the next vote is first put on the agenda."""
    organiser, status = Organiser(club.organiser(by).api), club.tab(0).vote["status"]
    if club.is_meeting and (club.vote == club.election or status == "tallied"):
        club.vote = await organiser.chair(club.election).add_vote({"questions": [MOTION]} | now_and_then_secret(club))
    else:
        guests = {row["id"] for row in club.tab(0).roll if row.get("guest") and status == "draft"}
        await organiser.open(club.vote)
        club.barred[club.vote] |= guests


@action(2, by=turns, may_race=False)
async def close_vote(club: Club, by):
    organiser = Organiser(club.organiser(by).api)
    if club.tab(0).vote["status"] != "open" or not (club.tab(0).vote["cast"] or club.tab(0).vote["on_paper"]):
        skip("there is nothing to count")
    if club.tab(0).vote["on_paper"] and club.power_of(club.owner) is None:
        skip("the owner could not confirm the paper ballots")
    closed = await organiser.close(club.vote)
    if club.tab(0).vote["count_waits"]:
        await organiser.wait_for(club.vote, ["closed", "published"], PATIENCE_S)
        await a_count_that_waits_stays_sealed(club, await club.look())
        await organiser.start_count(club.vote)
    if closed["awaits_paper"]:
        await enter_paper_ballots(club, by)
    await asyncio.gather(*(take_part(trustee.in_election(club.vote)) for trustee in club.trustees))
    shown = await organiser.wait_for(club.vote, ["tallied"], PATIENCE_S)
    assert shown["cast"] == sum(count for (vote, _), count in club.ballots.items() if vote == club.vote)


@action(by=turns, age=ages, name=st.sampled_from(CHAIR["options"][:2]))
async def withdraw_candidate(club: Club, by, age, name):
    """Or takes the withdrawal back, if the page shows one."""
    undo = any(CHAIR["options"].index(name) in options for options in club.tab(age).vote["withdrawn"])
    await Organiser(club.organiser(by).api).withdraw_candidate(club.vote, 0, name, undo=undo)


@action(by=turns, age=ages, name=st.sampled_from(CHAIR["options"][:2]))
async def hold_withdrawal(club: Club, by, age, name):
    """Or takes the withdrawal back, if the page shows that it is held."""
    organiser = Organiser(club.organiser(by).api)
    is_held = any(hold["name"] == name for hold in club.tab(age).vote["held_withdrawals"])
    await (organiser.drop_withdrawal if is_held else organiser.hold_withdrawal)(club.vote, 0, name)


@action(3, may_race=False)
async def copy_for_next_year(club: Club):
    if club.is_meeting or club.tab(0).election["status"] != "tallied":
        skip("this year is not over")
    copy = await Organiser(club.office.staff[club.owner].api).copy(club.election)
    club.election = club.vote = unb64(copy["id"])
    club.views.clear()
    await club.seat_the_committee()
    await club.make_trustees_key()


# -- roles, erasure and the server


@action(by=turns, whom=staff, seat=st.sampled_from(["organiser", "observer", None]), may_race=False)
async def change_seat(club: Club, by, whom, seat):
    committee, address = Organiser(club.organiser(by).api).committee(club.election), club.office.staff[whom].email
    await (committee.appoint(address, seat) if seat else committee.dismiss(address))
    club.seats[whom] = seat


@action(to=staff, may_race=False)
async def hand_over(club: Club, to):
    await Organiser(club.office.admin.api).committee(club.election).hand_over(club.office.staff[to].email)
    club.owner = to
    club.seats.pop(to, None)
    club.with_role.add(to)


@action(whom=staff, may_race=False)
async def withdraw_role(club: Club, whom):
    await club.office.admin.api.ask("DELETE", f"/api/users/{b64(club.office.staff[whom].id)}/roles/organiser")
    club.with_role.discard(whom)


@action(age=ages, who=somebody, may_race=False)
async def erase(club: Club, age, who):
    member, before = club.members[who], club.tab(0).roll
    await club.office.admin.api.ask("POST", f"/api/users/{club.tab(age).row_of(member)['id']}/erase", {})
    for address in member.addresses:
        club.logins.pop(address, None)
    after = (await club.look()).roll
    assert not any(member.is_in(row) for row in after), "the roll still names somebody who was erased"
    assert all(row in after for row in before if not member.is_in(row)), "somebody else was erased too"


@action(dice=st.integers(1, 4), may_race=False)
async def restart(club: Club, dice):
    if dice < 4:
        skip("it takes seconds, so it is rare")
    [node] = club.town.cluster.nodes
    node.kill_ledger()
    await asyncio.to_thread(node.stop_http)
    node.start()
    await asyncio.to_thread(club.town.cluster.wait_ready)
