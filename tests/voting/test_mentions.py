"""Only whole names and addresses are replaced, however they are written."""

import pytest

from ballot.voting.mentions import Mentions
from ballot.voting.redactor import Redactor
from ballot.voting.remarks import MAX_REMARKS, Remarks


@pytest.mark.parametrize(
    ("name", "text", "left"),
    [
        ("Dr. Anna Berg", "Anna\nBergs Antrag, Anna Berg's motion", "[erased] Antrag, [erased]'s motion"),
        ("Anna Berg", "Johanna Berg, Anna Berger, Anna Berg-Roth. Anna. Berg", None),
        ("Émile O'Neill", "E\u0301mile O\u2019Neill and EMILE O'NEILL", "[erased] and [erased]"),
        ("Will", "Will will write.", "[erased] will write."),
        ("王小明", "由王小明主持", "由[erased]主持"),
        ("(.*)", "Anything (.*)", None),
        ("erased", "[erased]", None),
        ("", "<ANN@club.org>, 'ann@club.org'.", "<[erased]>, '[erased]'."),
        ("", "joann@club.org, jo.ann@club.org, ann@club.org.uk", None),
    ],
)
def test_a_mark_replaces_the_whole_name_or_address(name, text, left):
    assert Mentions([name], ["ann@club.org"]).redact(text) == (left or text)


def test_remarks_stay_within_their_limit():
    remarks = Remarks("Bo. " * (MAX_REMARKS // 4))
    assert Redactor(Mentions(["Bo"], [])).remarks(remarks).text == "…. " * (MAX_REMARKS // 4)
