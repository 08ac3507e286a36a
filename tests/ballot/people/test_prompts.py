"""How the commands print results and refusals."""

from contextlib import nullcontext
from unittest.mock import AsyncMock

import pytest

from ballot.client.voter import NotReady
from ballot.client.wallet_folder import Who
from ballot.people.prompts import run
from ballot.people.whose_vote import choose


def test_a_result_is_printed_in_words(capsys):
    result = {"roll": 0, "again": False, "done": True, "opens_at": None, "left": [], "waiting_for": ["Ada", "Zoë"]}
    run(nullcontext, AsyncMock(return_value=result), {"as_json": False})
    assert capsys.readouterr().out == "roll: 0\nagain: no\ndone: yes\nwaiting for: Ada, Zoë\n"


@pytest.mark.parametrize(("text", "cause"), [("Joon", "'Joon' matches no member"), ("Ada", "'Ada' matches 2 members")])
def test_a_name_that_does_not_identify_a_member_is_called_so(text, cause):
    with pytest.raises(NotReady, match=f"{cause}.*--voter: 7 Ada, 8 Ada, 9 Joon Berg"):
        choose([Who("7", "Ada"), Who("8", "Ada"), Who("9", "Joon Berg")], text)
