"""Lists the untried actions, and fails if there are any."""

import os
import sys

from tests.support.node import ROOT
from tests.web.actions.recording import VARIABLE
from tests.web.actions.report import find_places, untried

folder = os.environ.get(VARIABLE) or sys.exit(f"Set {VARIABLE} to the folder that the tests have recorded into")
places = find_places()
rest = untried(places, ROOT / folder)
for place, is_recorded in rest.items():
    print(f"{place.path}:{place.line}: {place.code[:90]}{'' if is_recorded else '  (no recording of this version)'}")
print(f"{len(rest)} of {len(places)} places that send a changing request were not tried")
sys.exit(bool(rest))
