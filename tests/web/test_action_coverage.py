"""The report on untried actions tells a pressed button from its neighbour."""

import pytest

from tests.stories.people import press, says
from tests.support.pages.club import club as club
from tests.web.actions import recording, report

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]


async def test_only_what_was_sent_counts_and_only_until_its_file_changes(club, tmp_path, monkeypatch):
    monkeypatch.setenv(recording.VARIABLE, str(tmp_path))
    async with club.hands(f"/manage/#{await club.draft()}/trustees") as sue:
        await sue.page.reload()
        await sue.page.get_by_label("Name", exact=True).fill("Tess")
        await sue.page.get_by_label("Email address").fill("tess@example.org")
        await press(sue.page, "Invite")
        await says(sue.page, "Has no key yet")
        await sue.page.goto("about:blank")
        await sue.page.close()
    places = report.find_places()
    assert any(place.code.startswith("api.resend(") for place in places), "a method of the client library"
    [invitation, withdrawal] = [
        place
        for route in ("/trustees/invite", "/trustees/withdraw")
        for place in places
        if place.path == "web/manage/trustees.mjs" and route in place.code
    ]
    assert report.untried([invitation, withdrawal], tmp_path) == {withdrawal: True}
    monkeypatch.setattr(report, "version_of", lambda content: recording.version_of(b"\n" + content))
    assert report.untried([invitation], tmp_path) == {invitation: False}
