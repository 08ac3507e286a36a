"""`pytest --tier=NAME` selects the tests of a make target by their marks. Bare `pytest` runs the quick tier."""

import re

import pytest

SERVERS = "(cluster or chaos or demo)"
TIERS = {
    "quick": f"(core or not ({SERVERS} or slow)) and not (extended or long or mutation)",
    "slow": f"slow and not ({SERVERS} or core or extended or long or mutation)",
    "cluster": f"{SERVERS} and not (core or extended or long)",
    "extended": "extended and not long",
    "long": "long",
}
THE_REST = """\
  .ci/run              these, and most tests with servers and browsers
  make extended-test   what CI leaves out: stories, rare features, whole hosts, older upgrades
  make test-all        both
  make test-long       rare procedures and long searches"""


def select_tier(config):
    """Narrows `-m` to the tier. Whoever names files or marks, but no tier, gets all that they name."""
    options = config.option
    if not (options.tier or options.markexpr or config.args_source is pytest.Config.ArgsSource.ARGS):
        options.tier = "quick"
    if options.tier:
        expressions = filter(None, (TIERS[options.tier], options.markexpr))
        options.markexpr = " and ".join(f"({expression})" for expression in expressions)


def report_omissions(reporter):
    """Says how much the quick tier left out. It counts functions in the text, because collecting cases takes long."""
    config = reporter.config
    if config.option.tier != "quick" or config.option.collectonly:
        return
    outcomes = ("passed", "failed", "error", "skipped", "xfailed")
    functions = {report.nodeid.partition("[")[0] for outcome in outcomes for report in reporter.stats.get(outcome, ())}
    sources = (file.read_text() for file in config.rootpath.glob("tests/**/test_*.py"))
    total = sum(len(re.findall(r"^(?:async )?def test_", source, re.MULTILINE)) for source in sources)
    reporter.section("the quick tier")
    reporter.line(f"It left out {total - len(functions):,} of {total:,} test functions. To run them:")
    reporter.line(THE_REST)
