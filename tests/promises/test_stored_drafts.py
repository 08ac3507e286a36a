"""Reading a draft that an earlier release stored, and writing it back, changes nothing."""

import pytest

from tests.promises.archives import FORMATS, HOSTS, archive_name, unpack_host
from tests.support.club import sitting
from tests.support.hosting import needs_partners

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

BALLOT = ("questions", "unopposed", "one_office", "contests")


async def write_drafts_back(api):
    listed = (await api.ask("GET", "/api/elections?status=draft&role=organiser&limit=200")).json()["elections"]
    drafts = [draft for draft in listed if draft["meeting"] != draft["id"]]
    assert drafts
    for draft in drafts:
        path = f"/api/elections/{draft['id']}"
        before = (await api.ask("GET", path)).json()
        for form in ("questions", "contests") if before["questions"] else ("contests",):
            after = (await api.ask("PATCH", path, {form: before[form]})).json()
            for part in BALLOT:
                assert after[part] == before[part], (before["title"], form, part)


@pytest.mark.parametrize("kept", FORMATS[:4], ids=archive_name, indirect=True)
async def test_the_drafts_from_before_nominations_can_be_written_back(old_town):
    await write_drafts_back(old_town.organiser_account.api)


@needs_partners
@pytest.mark.parametrize("file", HOSTS[2:], ids=archive_name)
async def test_the_drafts_of_a_host_can_be_written_back(file, outside):
    machine = unpack_host(file, outside)
    machine.run()
    async with sitting(outside, machine) as club:
        await write_drafts_back(club.admin)
