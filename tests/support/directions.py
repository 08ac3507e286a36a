"""Requests about directed proxies. `ask` is a member's or the committee's, like `Committee.ask`."""

import json
import secrets

import msgspec

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import proxy
from ballot.voting.contest_answers import CandidateMark, ContestAnswer, contests_digest
from ballot.voting.directions import MotionAnswer, directions_digest


def asking(api):
    """Makes an `ask` of a login."""

    async def ask(method, path, body=None):
        path += "?consistency=linearizable" if method == "GET" else ""
        return json.loads((await api.ask(method, f"/api{path}", body)).body or b"{}")

    return ask


async def motions(ask, meeting):
    return (await ask("GET", f"/meetings/{meeting}/motions"))["motions"]


def answer_to(motion, answer):
    return {"motion": motion["id"], "wording": motion["wording"], "answer": answer}


async def contests(ask, meeting):
    return (await ask("GET", f"/meetings/{meeting}/motions"))["contests"]


def candidate_ids(contest):
    """Returns the ids of a ballot's options and lists, by their names."""
    ballot = contest["ballot"]
    lists = [entry["name"] for entry in ballot["rules"].get("lists", [])]
    return dict(zip([*ballot["options"], *lists], contest["candidates"], strict=False))


def marking(contest, *names, **values):
    """Returns an answer that ticks or ranks the `names`, or gives `values` by name. An unknown name is written in."""
    ids = candidate_ids(contest)
    pairs = [*((name, None) for name in names), *values.items()]
    marks = [{"candidate": ids.get(name, ""), "name": name, "value": value} for name, value in pairs]
    return {"contest": contest["id"], "wording": contest["wording"], "marks": marks}


def _as_signed(answer):
    marks = msgspec.convert(answer["marks"], list[CandidateMark])
    return ContestAnswer(unb64(answer["contest"]), unb64(answer["wording"]), marks)


async def direct(ask, meeting, voter, answers, text="", *, key=None, on_paper=False, contest_answers=None):
    """Stores the `answers` to a proxy that is in force. `key` is that of the member's code, or of the code file."""
    body = {"answers": answers, "text": text}
    if contest_answers is not None:
        body["contest_answers"] = contest_answers
    path = f"/elections/{meeting}/{'proxies' if on_paper else 'proxy/given'}/{voter}/directions"
    if key:
        proxies = (await ask("GET", f"/elections/{meeting}/{'proxies' if on_paper else 'proxy'}"))["proxies"]
        [given] = [given for given in proxies if given["member"]["id"] == voter]
        salt = secrets.token_bytes(32)
        form = [MotionAnswer(unb64(answer["motion"]), unb64(answer["wording"]), answer["answer"]) for answer in answers]
        parties = unb64(meeting), unb64(voter), unb64(given["holder"]["id"])
        digest = directions_digest(salt, text, form)
        words = proxy.directing
        if contest_answers is not None:
            digest = contests_digest(digest, map(_as_signed, contest_answers))
            words = proxy.directing_contests
        signature = key.sign(words(*parties, given["turn"], digest))
        body["salt"] = b64(salt)
        path += f"?signature={b64(signature)}"
    await ask("PUT", path, body)
