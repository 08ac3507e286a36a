"""The times that the console takes."""

import json

import pytest

from tests.support import node


@pytest.mark.parametrize(
    ("zone", "skipped", "taken"),
    [
        ("Europe/Berlin", ["2027-03-28T02:00", "2027-03-28T02:59"], ["2027-03-28T03:00", "2027-10-31T02:30"]),
        ("America/Santiago", ["2024-09-08T00:30"], ["2024-09-08T01:00", "2027-03-28T02:30"]),
        ("Australia/Lord_Howe", ["2024-10-06T02:15"], ["2024-10-06T02:30"]),
        ("Pacific/Apia", ["2011-12-30T12:00"], ["", "0002-03-28T02:30", "2027-03-28T02:30:15"]),
    ],
)
def test_a_time_that_the_clocks_skip_is_noticed(monkeypatch, zone, skipped, taken):
    monkeypatch.setenv("TZ", zone)
    code = f"""import {{ isSkipped }} from "./web/manage/parts/clock.mjs";
        console.log(JSON.stringify({json.dumps(skipped + taken)}.filter(isSkipped)));"""
    assert node.evaluate(code) == [skipped]


def test_a_deadline_names_the_readers_zone_unless_the_election_has_the_same_time(monkeypatch):
    monkeypatch.setenv("TZ", "America/New_York")
    code = """import { moment } from "./web/ui/i18n.mjs";
        import { zone } from "./web/manage/parts/clock.mjs";
        const zones = ["America/Toronto", "-04:00", "-05:00", "+04:00", "America/Denver", "Moon/Base", null, undefined];
        const isNamed = (time_zone) => moment("2027-04-09T02:00Z", { time_zone }).includes("Eastern Daylight Time");
        console.log(JSON.stringify([zones.filter((name) => !isNamed(name)), zone()]));"""
    assert node.evaluate(code) == [[["America/Toronto", "-04:00"], "America/New York"]]


def test_nominations_end_before_the_vote_by_default(monkeypatch):
    monkeypatch.setenv("TZ", "UTC")
    code = """import { endOfNominations } from "./web/manage/parts/clock.mjs";
        const votes = [[null, null], [null, "2027-03-08"], ["2027-03-11", "2027-06-01"], [null, "2027-06-01"]];
        for (const [opens_at, closes_at] of votes)
          console.log(JSON.stringify(endOfNominations({ opens_at, closes_at }, new Date("2027-03-01"))));"""
    assert node.evaluate(code) == [f"2027-03-{day}T18:00:00.000Z" for day in ("15", "04", "06", "15")]
