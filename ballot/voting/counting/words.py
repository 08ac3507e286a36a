"""An outcome in English sentences, for commands and their files. Pages have `web/ui/charts/words.mjs`."""

from collections.abc import Iterable, Iterator
from decimal import Decimal

from ..definitions.question import Question
from ..weight import in_units
from .borda import points_of
from .conditions import MOTION, conditions_of, lists_conditions, read_share, rule_of
from .heads import is_by_both, is_by_heads
from .motion import NO, YES
from .outcome import OptionLine, QuestionOutcome, Tie, WrittenName, left_blank
from .seat_rules import limits_of, read_rule, terms_of

BROKEN_BY = {
    "lot": "by lot",
    "earlier_round": "by the votes of an earlier round",
    "majority_value": "by the grades nearest to the middle",
    "preferences": "by how often each was preferred to the others",
    "points": "by the points",
    "top_marks": "by how often each got five points",
}
VERDICTS = {
    "carried": "Carried",
    "not_carried": "Not carried",
    "no_quorum": "No quorum, so not decided",
    "tied": "Tied, so a casting vote decides",
    "undecided": "Too many abstentions, so not decided",
}
OPEN = {
    "nobody": "no candidate has a vote",
    "no_quorum": "there is no quorum",
    "no_majority": "the majority needed was not reached",
    "none_of_these": 'the voters chose "none of these"',
    "tied": "a tie leaves the seat open",
    "undecided": "too many abstained",
}
"""Why a seat is not filled."""
WHOLES = {
    "yes_no": "the yes and no votes",
    "counted": "the votes counted",
    "took_part": "the votes that took part",
    "roll": "the votes on the roll",
    "members": "the votes of all members",
}


def headline(question: Question, outcome: QuestionOutcome) -> str:
    """The result in one line: who won, and whatever would be misleading to leave out."""
    written = [_passed_over(name) for name in outcome.passed_over]
    return " ".join([_verdict(question, outcome), *_open_seats(outcome), *written])


def remarks(question: Question, outcome: QuestionOutcome) -> list[str]:
    """Majority and quorum, every tie, and the votes that were counted."""
    counted = f"{amount(outcome.counted, 'votes')} counted, {amount(left_blank(question, outcome), 'votes')} blank."
    return [
        *_withdrawals(question, outcome),
        *_rules(question, outcome),
        *(_tie(question, tie) for tie in outcome.ties),
        counted,
        *_paper(outcome),
    ]


def _paper(outcome: QuestionOutcome) -> Iterator[str]:
    if paper := outcome.paper:
        yield f"On paper or by hand, on the committee's word: {amount(paper.votes, 'votes')}."
        yield "That could have changed the outcome." if paper.could_change else "That cannot have changed the outcome."
        if paper.spoilt:
            yield f"Spoilt ballots, which are counted as blank: {paper.spoilt}."


def figure_of(number: float | Decimal | str) -> str:
    """A number as it is, without trailing zeros and without an exponent."""
    return f"{Decimal(str(number)).normalize():f}"


def conditions(question: Question) -> Iterator[str]:
    """What it takes to win or to be carried, as a ballot says it."""
    yield from (f"Needed: {phrase}." for phrase in _majorities(question))
    yield from _counted_by(question)
    if quorum := question.rules.get("quorum"):
        unit = "voters" if rule_of(question, "quorum_by") == "heads" else "votes"
        whole = f"the {unit}" + (" among all members" if question.rules.get("quorum_of") == "members" else "")
        least = f"{_share('quorum', quorum)} of {whole}" if isinstance(quorum, str) else amount(str(quorum), unit)
        yield f"Quorum: {least}."
    if rule_of(question, "ties") == "open":
        yield "In a tie, the seat stays open."
    yield from _further_rules(question)


def _further_rules(question: Question) -> Iterator[str]:
    rules = question.rules
    if rule_of(question, "ties") == "decide":
        yield "A tie is decided after the count, for example by a casting vote."
    if least := question.number("min_yes"):
        yield f"At least {least} must vote yes."
    if ceiling := rules.get("abstention_ceiling"):
        share = f"{_share('abstention_ceiling', str(ceiling))} of {WHOLES[rule_of(question, 'abstentions_of')]}"
        yield f"Nothing is decided if abstentions are {share}."
    if rules.get("quota_required"):
        yield "Nobody is elected without a quota."
    if rules.get("unranked") == "no_opinion":
        yield "Leaving an option unranked means that you have no opinion of it."
    if default := rules.get("default_option"):
        quorum = f", with at least {rules['option_quorum']} votes" if "option_quorum" in rules else ""
        yield f'An option must beat "{default}"{quorum}.'
    for name, ratio in read_rule(question, "ratios", dict[str, int | str], {}).items():
        yield f'"{name}" must do so by {ratio} to 1.'
    if question.method == "borda":
        yield f"Points by rank: {', '.join(map(str, points_of(question)))}."
    for limit in limits_of(question):
        bounds = (("at least", limit.at_least), ("at most", limit.at_most))
        seats = " and ".join(f"{bound} {number}" for bound, number in bounds if isinstance(number, int))
        yield f"Seats for {limit.name} ({', '.join(limit.candidates)}): {seats}."
    if terms := terms_of(question):
        yield f"{'Offices' if 'seat_names' in rules else 'Terms'}, in the order of election: {', '.join(terms)}."


def _counted_by(question: Question) -> Iterator[str]:
    if is_by_heads(question):
        yield "Each member has one vote, whatever their weight."
    elif is_by_both(question):
        yield "It must pass both by weight and by heads."


def _majorities(question: Question) -> list[str]:
    """A phrase for each condition. In the short form `min_yes` and `count_by` have sentences of their own."""
    stated = conditions_of(question)[: None if lists_conditions(question) else 1]
    is_mixed, phrases = len({condition.by for condition in stated}) > 1, []
    for needs, of, by, group in stated:
        bar = f"{_share('needs', needs)} of {WHOLES[of]}" if isinstance(needs, str) else amount(needs, "votes")
        phrases.append(bar + (f' in the group "{group}"' if group else "") + (f", by {by}" if is_mixed else ""))
    return phrases


def _share(rule: str, value: str) -> str:
    share = read_share(rule, value)
    return f"{'more than' if share.is_more else 'at least'} {share.part}/{share.whole}"


def amount(number: float | str, unit: str) -> str:
    """
    >>> amount(1, "votes"), amount("2.50000", "votes"), amount(1, "options_beaten")
    ('1 vote', '2.5 votes', '1 option beaten')
    """
    figure = figure_of(number)
    noun, _, rest = unit.partition("_")
    return f"{figure} {noun.removesuffix('s') if figure == '1' else noun} {rest}".strip()


def _verdict(question: Question, outcome: QuestionOutcome) -> str:
    if question.method == MOTION:
        votes = [line.votes for line in outcome.deciding.standing]
        abstaining = "".join(f", {count} abstaining" for count in votes[NO + 1 :])
        return f"{VERDICTS[outcome.verdict]}: {votes[YES]} yes, {votes[NO]} no{abstaining}."
    names = _names(question, outcome.winners)
    if not names:
        return f"Nobody is elected: {OPEN[outcome.verdict]}."
    if len(outcome.winners) > 1:
        return f"{names} are elected{', after a tie that the lot decided' if outcome.by_lot else ''}."
    if outcome.by_lot:
        return f"{names} wins by lot, after a tie."
    deciding = outcome.deciding
    if question.grades or deciding.unit == "options_beaten":
        return f"{names} wins."
    own = deciding.standing[0]
    when = f" in round {outcome.round}" if outcome.round > 1 else ""
    said = f"{names} wins{when} with {amount(own.votes, deciding.unit)} of {deciding.whole} ({own.percent} %)"
    rivals = [line for line in deciding.standing if line.option == outcome.runner_up]
    lead = sum(_whole(own, outcome.decimals) - _whole(line, outcome.decimals) for line in rivals)
    if outcome.runner_up is None or lead <= 0:
        return f"{said}."
    return f"{said}, {figure_of(lead)} more than {question.candidates[outcome.runner_up]}."


def _whole(line: OptionLine, decimals: int) -> Decimal:
    """Without the fractions that a transfer leaves."""
    return Decimal(in_units(Decimal(str(line.votes)), decimals)).scaleb(-decimals)


def _rules(question: Question, outcome: QuestionOutcome) -> Iterator[str]:
    for phrase, condition in zip(_majorities(question), outcome.conditions or (), strict=False):
        votes = ", ".join(f"{question.candidates[int(option)]} {figure}" for option, figure in condition.votes.items())
        met = f"Met by {_names(question, condition.met_by)}" if condition.met_by else "Not met"
        yield f"Needed: {condition.needed} of {condition.whole} ({phrase}). {votes}. {met}."
    if outcome.needed is not None and not outcome.conditions:
        needed = f"{outcome.needed} yes" if question.method == MOTION else amount(outcome.needed, "votes")
        yield f"Needed: {needed} of {outcome.deciding.whole} ({_majorities(question)[0]})."
    yield from _counted_by(question)
    if heads := outcome.heads:
        yield f"By heads: {heads.yes} yes, {heads.no} no; needed: {heads.needed} yes."
    if turnout := outcome.turnout:
        yield f"For {', '.join(question.groups)}: {turnout.voters} of {amount(turnout.entitled, 'voters')} took part."
    if quorum := outcome.quorum:
        took_part = amount(quorum.reached, "voters" if quorum.by == "heads" else "votes")
        yield f"Quorum: {quorum.needed} needed, {took_part} took part."


def _withdrawals(question: Question, outcome: QuestionOutcome) -> Iterator[str]:
    if withdrawn := outcome.withdrawn:
        yield f"Withdrawn: {_names(question, withdrawn.options)}."
        yield from [f"Votes for withdrawn candidates only: {withdrawn.votes}."] if withdrawn.votes else []


def _open_seats(outcome: QuestionOutcome) -> list[str]:
    why = f": {OPEN[outcome.verdict]}" if outcome.verdict in OPEN else ""
    return [f"{amount(outcome.open_seats, 'seats')} not filled{why}."] if outcome.winners and outcome.open_seats else []


def _passed_over(written: WrittenName) -> str:
    has = f"has the most votes ({written.votes})" if written.most else f"has {amount(written.votes, 'votes')}"
    return f'The written name "{written.name}" {has}, but cannot be elected: it is no candidate\'s.'


def _tie(question: Question, tie: Tie) -> str:
    fate = "left the count" if tie.leaves else "came first"
    equal, chosen = _names(question, tie.options), _names(question, tie.chosen)
    settled = f"{chosen} {fate} {BROKEN_BY[tie.broken_by]}" if chosen else "No lot is drawn"
    return f"Round {tie.round}: {equal} were tied. {settled}."


def _names(question: Question, options: Iterable[int]) -> str:
    names = question.candidates
    return ", ".join(names[option] for option in options)
