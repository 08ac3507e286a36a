"""The dashboard reads a vote again when its status changes, without getting in the way of its buttons."""

from tests.support.page_modules import run_in_page

DASHBOARD = """
    const { Desk } = await import("./web/manage/desk.mjs");
    const { Screen } = await import("./web/manage/dashboard/live.mjs");
    const { api } = await import("./web/ui/api.mjs");
    let stream, poll;
    globalThis.EventSource = class extends EventTarget {
      constructor() { stream = super(); }
    };
    const tick = () => new Promise((done) => setTimeout(done));
    const hear = (status) => {
      stream.dispatchEvent(new MessageEvent("status", { data: JSON.stringify({ status }) }));
      return tick();
    };
    const readings = [];
    const desk = new Desk({ update() {} }, () => {});
    Object.defineProperty(desk, "election", { value: { id: "vote", status: "scheduled", corrections: [] } });
    desk.reload = () => new Promise((done) => readings.push(done));
    desk.watch = (_, take) => (poll = take);
    api.get = async () => ({ points: [] });
    const screen = new Screen(desk);
    for (const part of ["mail", "quorums", "reminders", "deadline"]) screen[part] = { load() {} };
    await screen.load();
"""


def test_a_click_during_a_reading_is_kept() -> None:
    assert run_in_page(f"""{DASHBOARD}
        await hear("open");
        answer([readings.length, await desk.try(() => {{}})]);
    """) == [[1, True]]


def test_a_status_that_comes_during_a_click_is_read_afterwards() -> None:
    assert run_in_page(f"""{DASHBOARD}
        await desk.try(() => hear("open"));
        poll({{ id: "vote", status: "open" }});
        await tick();
        answer(readings.length);
    """) == [1]
