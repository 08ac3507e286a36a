"""Builds the client package and packs it into a folder: `make client`."""

import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).parent

subprocess.run([sys.executable, "-m", "scripts.api_types"], cwd=HERE.parents[1], check=True)
destination = Path(sys.argv[1]).absolute()
destination.mkdir(parents=True, exist_ok=True)
subprocess.run(["node", "build.mjs"], cwd=HERE, check=True)
sys.exit(subprocess.call(["npm", "pack", "--silent", "--pack-destination", str(destination)], cwd=HERE))
