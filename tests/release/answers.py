"""An earlier release's client holds the same elections against its own server and today's. The answers must agree.

Since 0.5.0, each release also leaves work half done. Finishing it after an upgrade must give the answers that a restart
gives. Ids, times, new fields and what `corrections.py` names may differ. This needs neither root nor a container.
"""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from tests.promises.offered import recorded
from tests.support.releases import EarlierCluster, unpack
from tests.support.shortcuts import shortcuts

from .corrections import correction_for
from .differences import differences
from .machine import conclude, say
from .minutes import changes

RELEASES = {
    "0.3.0": "ee95055f",
    "0.4.0": "d1fd908d",
    "0.5.0": "db69a8ea",
    "0.6.0": "5dea2768",
    "0.7.0": "66dae05d",
    "0.8.0": "01ceae33",
}
WITHOUT_UNFINISHED = ("0.3.0", "0.4.0")
"""They have no contests, which `unfinished.py` uses."""
ELECTIONS = Path(__file__).with_name("elections.py")
UNFINISHED = Path(__file__).with_name("unfinished.py")


def record(release, client, server, file):
    """Writes the answers into the file. `client` and `server` are the environments that select their code."""
    cluster = EarlierCluster.temporary(nodes=1, settings=server)
    offered = cluster.folder / "offered.txt"
    try:
        offered.write_text("\n".join(recorded(release)))
        cluster.start()
        subprocess.run([sys.executable, ELECTIONS, cluster.folder, offered, file], env=os.environ | client, check=True)
    finally:
        cluster.remove()


def record_unfinished(release, client, server, file):
    """As `record`, but the work begins on the release's own server."""
    cluster = EarlierCluster.temporary(nodes=1, settings=client)
    command = [sys.executable, UNFINISHED, release, cluster.folder, file]
    path = os.pathsep.join([client["PYTHONPATH"], str(ELECTIONS.parent)])
    environment = os.environ | client | {"PYTHONPATH": path}
    try:
        cluster.start()
        with subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as users:
            assert users.stdout.readline() == b"half done\n", f"the client of {release} could not begin"
            [node] = cluster.nodes
            node.stop()
            node.environment |= server
            node.start()
            cluster.wait_ready()
            users.communicate(b"\n")
        assert users.returncode == 0, f"the client of {release} could not finish"
    finally:
        cluster.remove()


WORK = {"elections": record, "unfinished": record_unfinished}


def report(release, earlier, today):
    """Returns whether the answers agree."""
    failures = [f"{name}: {error}" for run in (earlier, today) for name, error in run["failures"].items()]
    corrected = Counter()
    answers = earlier["answers"], today["answers"]
    for difference in (*differences(*answers), *changes(*answers)):
        if correction := correction_for(release, difference):
            corrected[correction.reason] += 1
        else:
            failures.append(str(difference))
    for reason, count in corrected.items():
        print(f"corrected ({count}): {reason}")
    for failure in failures:
        print(failure)
    say(f"{release}: {len(earlier['answers'])} answers were compared, with {len(failures)} faults")
    return not failures


def compare(release, work, kept, *, reuse=False):
    """Returns whether the answers agree. With `reuse`, it records only those that the folder `kept` lacks."""
    with tempfile.TemporaryDirectory(prefix="ballot-release-") as code:
        client, runs = shortcuts() | unpack(RELEASES[release], Path(code)), []
        for name, server in (("its own", client), ("today's", shortcuts())):
            file = (kept or Path(code)) / f"{release}-{work}-{'earlier' if server is client else 'today'}.json"
            if not (reuse and file.exists()):
                say(f"the client of {release} runs {work}.py on {name} server")
                WORK[work](release, client, server, file)
            runs.append(json.loads(file.read_text()))
    return report(release, *runs)


def main():
    parser = argparse.ArgumentParser(prog="python -m tests.release.answers", description=__doc__)
    parser.add_argument("releases", nargs="*", help=f"some of {', '.join(RELEASES)}; all by default")
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="save the answers there")
    parser.add_argument("--reuse", action="store_true", help="record only the answers that the folder of --keep lacks")
    given = parser.parse_args()
    if given.reuse and not given.keep:
        parser.error("--reuse needs --keep")
    if unknown := set(given.releases) - set(RELEASES):
        parser.error(f"there is no release {min(unknown)}: choose from {', '.join(RELEASES)}")
    if given.keep:
        given.keep.mkdir(parents=True, exist_ok=True)
    releases = given.releases or RELEASES
    runs = [(release, "elections") for release in releases]
    runs += [(release, "unfinished") for release in releases if release not in WITHOUT_UNFINISHED]
    verdicts = [compare(release, work, given.keep, reuse=given.reuse) for release, work in runs]
    return conclude("answers", lambda: all(verdicts))


if __name__ == "__main__":
    sys.exit(main())
