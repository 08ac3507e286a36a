"""Sends a request again while the server asks for that. Every other answer or error reaches the test at once."""

import re

from ballot.client.api import NoAnswer
from ballot.node.operator import OperatorError
from tests.support.waiting import until

TEMPORARY = ("VoteInProgress", "Overloaded", "Unavailable")
"""The refusals that a sound but busy cluster gives. The API documents them with 503 and `Retry-After`."""
_TEMPORARY_ERROR = re.compile(rf"(503 )?({'|'.join(TEMPORARY)}):")


async def final_answer(send, *arguments, **options):
    """Calls `send` until it gets no temporary refusal. It may be `Town.ask`, or a call of the client or an operator."""
    answer = None

    async def is_final():
        nonlocal answer
        try:
            answer = await send(*arguments, **options)
        except (NoAnswer, OperatorError) as error:
            if _TEMPORARY_ERROR.match(str(error)):
                return False
            raise
        return getattr(answer, "status", None) != 503 or answer.json["refusal"] not in TEMPORARY

    await until(is_final)
    return answer
