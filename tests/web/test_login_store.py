"""How the tabs of one browser follow each other's logins, in Node.js."""

import pytest

from tests.support import node

TAB = """
    const storage = () => {
      const items = new Map();
      return {
        getItem: (key) => items.get(key) ?? null,
        setItem: (key, value) => items.set(key, value),
        removeItem: (key) => items.delete(key),
      };
    };
    globalThis.window = { sessionStorage: storage(), localStorage: storage() };
    let hear;
    globalThis.BroadcastChannel = class {
      addEventListener = (_, listener) => (hear = (data) => listener({ data }));
      postMessage() {}
    };
    const { LoginStore } = await import("./web/lib/client/login-store.mjs");
    const login = (name) => ({ access: name, refresh: name.repeat(21), until: 1 });
    const writeToDisk = (name) => window.localStorage.setItem("login", JSON.stringify(name && login(name)));
    let logins = new LoginStore(true, true);
    const openPage = () => (logins = new LoginStore(true, true));
    let shown = null;
    const show = () => (shown = logins.load()?.access ?? null);
"""


@pytest.mark.parametrize("at_end", ["'old'", "null", "'new'"])
@pytest.mark.parametrize("at_offer", ["'old'", "null", "'new'"])
def test_a_tab_follows_a_replaced_login_whenever_the_stored_one_reaches_it(at_end, at_offer):
    """A browser delivers changes of `localStorage` and messages between tabs in no fixed order."""
    shown = node.evaluate(f"""{TAB}
        writeToDisk("old");
        openPage();
        logins.share(show);
        writeToDisk({at_end});
        hear({{ ended: login("old"), hasExpired: true }});
        writeToDisk({at_offer});
        hear({{ offered: login("new") }});
        console.log(JSON.stringify(shown));
    """)
    assert shown == ["new"]


@pytest.mark.parametrize("own", ["null", "{ ...login('voter'), voting: true }"])
def test_a_tab_without_a_role_follows_a_sign_in_that_is_stored_already(own):
    shown = node.evaluate(f"""{TAB}
        logins.save({own});
        logins.share(show);
        writeToDisk("new");
        hear({{ offered: login("new") }});
        console.log(JSON.stringify(shown));
    """)
    assert shown == ["new"]


def test_a_tab_keeps_its_own_login_when_another_is_offered():
    shown = node.evaluate(f"""{TAB}
        logins.save(login("own"));
        logins.share(show);
        hear({{ offered: login("other") }});
        console.log(JSON.stringify([shown, logins.load().access]));
    """)
    assert shown == [[None, "own"]]


def test_a_tab_drops_an_ended_login_that_still_seems_to_be_stored():
    shown = node.evaluate(f"""{TAB}
        writeToDisk("old");
        openPage();
        show();
        logins.share(show);
        hear({{ ended: login("old") }});
        console.log(JSON.stringify(shown));
    """)
    assert shown == [None]


def test_a_page_that_does_not_share_never_changes_to_another_stored_login():
    shown = node.evaluate(f"""{TAB}
        writeToDisk("old");
        openPage();
        const seen = [show()];
        writeToDisk("new");
        seen.push(show());
        hear({{ ended: login("old") }});
        hear({{ offered: login("new") }});
        console.log(JSON.stringify([...seen, show()]));
    """)
    assert shown == [["old", "old", None]]
