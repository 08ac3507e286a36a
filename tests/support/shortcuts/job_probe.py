"""Lets a test ask a ledger process about its jobs. Earlier releases load this too, so it imports only when asked."""


def with_probe(run_jobs):
    """Wraps the function that runs a node's jobs, so that the node answers the topic `jobs`."""

    def run_with_probe(node, watch, jobs):
        async def answer(request):
            from tests.support.jobs import has_passed

            return await has_passed(node, jobs, request)

        node.answers["jobs"] = answer
        return run_jobs(node, watch, jobs)

    return run_with_probe
