"""A draft with a call for nominations."""

import json
from datetime import UTC, datetime, timedelta

import psycopg

from ballot.ledger.format.base64url import unb64
from tests.support.town import refusal


class Called:
    """A draft without questions, three members, and a call for a treasurer."""

    async def begin(self, town, **call):
        self.town, self.organiser = town, town.organiser_account
        self.members = [await town.account() for _ in range(3)]
        drafted = await self.organiser.api.ask("POST", "/api/elections?unfinished=1", {"title": "AGM", "questions": []})
        self.id = drafted.json()["id"]
        await town.organiser.upload_roll(unb64(self.id), [member.email for member in self.members])
        self.call = {"positions": [{"title": "Treasurer"}], "unopposed": "elected"} | call
        await self.close_in(timedelta(days=14))
        return self

    async def close_in(self, time):
        await self.ask(self.organiser, "PUT", "", self.call | {"closes_at": (datetime.now(UTC) + time).isoformat()})

    async def ask(self, account, method, path="", body=None):
        reply = await account.api.ask(method, f"/api/nominations/{self.id}{path}", body)
        return json.loads(reply.body or b"{}")

    async def stand(self, member, **profile):
        shown = await self.ask(member, "PUT", "/own", {"name": "Ada Berg", "statement": "I can add."} | profile)
        return next(nomination for nomination in shown["nominations"] if nomination["own"])

    async def elect(self, member):
        own = await self.stand(member)
        verdict = {"accept": True, "version": own["version"]}
        await self.close_in(timedelta(minutes=-1))
        assert await refusal(self.ask(self.organiser, "POST", "/ballot", {})) == "NominationsPending"
        await self.ask(self.organiser, "POST", f"/entries/{own['id']}/decision", verdict)
        await self.ask(self.organiser, "POST", "/ballot", {})
        return await self.town.organiser.election(unb64(self.id))

    def texts(self):
        """How many the node still has."""
        query = """select count(*) from ledger_entry join ledger_private using (index)
                   where kind = 'NominationTextStored' and position(%b in public) > 0"""
        with psycopg.connect(self.town.cluster.nodes[0].settings.dsn) as connection:
            return connection.execute(query, (unb64(self.id),)).fetchone()[0]
