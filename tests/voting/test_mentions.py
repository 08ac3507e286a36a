"""Only whole names and addresses are replaced, however they are written."""

import pytest

from ballot.voting.mentions import Mentions
from ballot.voting.redactor import Redactor
from ballot.voting.remarks import MAX_REMARKS, Remarks


@pytest.mark.parametrize(
    ("name", "text", "left"),
    [
        ("Dr. Anna Berg", "Anna\nBerg, Anna Berg's motion", "[erased], [erased]'s motion"),
        ("Anna Berg", "Johanna Berg, Anna Berger, Anna Berg-Roth. Anna. Berg", None),
        ("Émile O'Neill", "E\u0301mile O\u2019Neill and EMILE O'NEILL", "[erased] and [erased]"),
        ("Tom William", "Tom Williams spoke.", None),
        ("Eva Lind (3a)", "Eva Lind (3a), or Eva Lind", "[erased], or [erased]"),
        ("May", "May spoke on 12 May, and on May 13.", "[erased] spoke on 12 May, and on May 13."),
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


@pytest.mark.parametrize(
    ("language", "name", "text", "left"),
    [
        ("de", "Berg, Anna", "Anna Bergs Antrag, Kassiererin Anna Berg", "[erased] Antrag, Kassiererin [erased]"),
        ("de", "Andrea", "Andreas sprach.", None),
        ("de", "Jan Peter", "Jan Peters sprach.", None),
        ("nl", "Els Smit", "Els Smits voorstel", "[erased] voorstel"),
        ("pl", "Anna Kowalska", "wniosek Anny Kowalskiej", "wniosek [erased]"),
        ("pl", "Marek Nowak", "wniosek Marka Nowaka", "wniosek [erased]"),
        ("uk", "Олена Шевченко", "заява Олени Шевченко", "заява [erased]"),
        ("uk", "Андрій Шевченко", "заява Андрія Шевченка", "заява [erased]"),
    ],
)
def test_a_genitive_goes_unless_it_is_another_members_name(language, name, text, left):
    assert Mentions([name], [], ["Jan Peters"], language=language).redact(text) == (left or text)


def test_a_longer_name_stays_and_the_committee_is_asked():
    mentions = Mentions(["Ann Lee"], [], ["Tom James"])
    text = "Mary Ann Lee thanked Treasurer {0}. Then {0} left. Present: Mary, {0}, Tom James {0}, Mary\n{0}. The Lees."
    left = mentions.redact(text.format("Ann Lee"))
    assert left == text.format("[erased]")
    assert mentions.doubts(left) == ["Mary Ann Lee", "Lees"]
