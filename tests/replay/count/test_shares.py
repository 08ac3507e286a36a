"""Files whose counts have decimals."""

import pytest
from click.testing import CliRunner

from ballot.replay.count.cli import count_command


def counted(path, text):
    path.write_text(text)
    return CliRunner().invoke(count_command, [str(path), "--method", "plurality"]).output


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("owners.blt", '2 1\n0.1 1 0\n0.2 1 0\n0.299 2 0\n0\n"Ada"\n"Bo"\n"Chair"\n'),
        ("owners.csv", "count,choice\n0.1,Ada\n0.2,Ada\n0.299,Bo\n"),
        ("owners.csv", "count;choice\n0,1;Ada\n0,2;Ada\n0,299;Bo\n"),
    ],
)
def test_counts_with_decimals_are_added_exactly(tmp_path, name, text):
    assert "Ada wins against Bo, by 0.3 to 0.299 shares." in counted(tmp_path / name, text)


def test_a_count_that_may_be_thousands_is_not_guessed(tmp_path):
    said = counted(tmp_path / "owners.csv", "count,choice\n2,Ada\n1.250,Bo\n")
    assert "line 3: '1.250' could have decimals, or be thousands: write 1.2500 or 1250" in said
