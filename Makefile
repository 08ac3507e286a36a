# Everything runs from .venv, which the first target that needs it makes. `make` alone lists the targets.

PYTHON ?= python3
VENV := .venv
BIN := $(VENV)/bin
STAMP := $(VENV)/.installed
DEMO_STAMP := $(VENV)/.installed-for-demo
TOOLS := $(VENV)/tools
UV := 0.14.1
PIP_AUDIT := 2.10.1
FUZZING := $(VENV)/fuzzing
NODE_STAMP := node_modules/.installed
# Whoever starts servers waits for them now and then: three at a time keep two cores busy.
TEST_FILES = $(BIN)/python -m pytest -n 3 --dist loadfile --no-loadscope-reorder
SERVERS := cluster or chaos or demo
ELECTION := tests/web/test_whole_election.py
MUTATIONS_REPORT := -rP --show-capture=stdout
ALL_CORES = $(BIN)/python -m pytest -n auto --dist worksteal
WHEEL = $(BIN)/python -m pip wheel --quiet --no-build-isolation --no-deps --wheel-dir wheels
# Outside a clone, the lines of .gitignore become patterns for tar.
SOURCES = $(if $(wildcard .git),git ls-files -z --cached --others --exclude-standard | tar -c --null -T -,\
	sed 's|/$$||; s|^/|./|' .gitignore | tar -c --exclude-from - .)
IN_COPY = cd build/copy && PYTHONPATH=$$PWD $(abspath $(BIN))/python
DEMO_WITH = $(TOOLS)/bin/uv venv --quiet --clear --no-python-downloads --python $(1) build/versions && \
	$(TOOLS)/bin/uv pip compile --quiet --python build/versions --resolution $(2) --extra embedded setup.cfg | \
	$(TOOLS)/bin/uv pip install --quiet --compile-bytecode --python build/versions -r - wheels/ballot_ledger-*-any.whl && \
	build/versions/bin/ballot demo --ballots 20
COMPILED_TESTS = byzantine cluster/test_failover.py fuzz ledger projections replay sim voting

LOCK = $(TOOLS)/bin/uv pip compile --quiet --universal --generate-hashes --no-annotate --no-header --python-version 3.14 \
	-c constraints.txt setup.cfg
SCRIPTS = .ci/run $(wildcard deploy/*.sh deploy/*/*.sh scripts/*.sh tests/*/*.sh)

.DEFAULT_GOAL := help
.PHONY: help venv python redis browser demo up test test-all unit election-test slow-test cluster-test story-test test-long \
	test-versions wheel wheels test-compiled fuzz-api mutations search sim chaos load fuzz release-check swarm-test compose-test \
	quick-test extended-test story-minutes untried-actions host-test bench bench-loops city golden lock pictures audit lint client generate fmt clean

help:
	@awk -F ':.*## ' '/^##@ / {printf "\n%s\n", substr($$0, 5)} /^[a-z-]+:.*## / {printf "  make %-16s %s\n", $$1, $$2}' Makefile

##@ Start here

demo: redis $(DEMO_STAMP) ## run a whole election on a three-node cluster (BALLOTS=1000 sets its size)
	$(BIN)/ballot demo $(if $(BALLOTS),--ballots $(BALLOTS))

up: redis $(DEMO_STAMP) ## start a three-node cluster on this machine, with its own PostgreSQL and Redis and a public log
	$(BIN)/ballot up --drills --public

test: lint quick-test ## for every change: style, types, and the quick tests

##@ While you work

fmt: $(STAMP) $(NODE_STAMP) ## put the code into its standard form
	$(BIN)/ruff check --fix .
	$(BIN)/ruff format .
	node node_modules/.bin/biome check --write

lint: $(STAMP) $(NODE_STAMP) ## check style and types, of Python, the pages and the shell scripts
	@if scripts/provide.sh $(VENV) shellcheck shellcheck; then (set -x; PATH="$$PATH:$(VENV)/debian/bin" shellcheck $(SCRIPTS)); \
		else echo "Skipped: the shell scripts were not checked, because shellcheck is not installed" >&2; [ "$$CI" != true ]; fi
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy
	$(BIN)/lint-imports --no-cache
	node node_modules/.bin/biome check --error-on-warnings
	node node_modules/.bin/tsc --project .
	$(BIN)/python -m tests.web.typecheck

unit: $(STAMP) $(NODE_STAMP) ## run only the quick tests that start no server, on all cores
	$(ALL_CORES) --tier=quick -m 'not ($(SERVERS))'

quick-test: $(STAMP) $(NODE_STAMP) ## run the unit tests, the core's tests on real servers, and one election in a browser
	$(TEST_FILES) --tier=quick

election-test: $(STAMP) $(NODE_STAMP) ## hold one whole election in a browser, on real servers
	$(BIN)/python -m pytest $(ELECTION)

generate: $(STAMP) ## write the declarations of the events for JavaScript and the protocol, the methods' traits, the words of member lists, and the index of commands
	$(BIN)/python -m scripts.declarations
	$(BIN)/python -m scripts.method_traits
	$(BIN)/python -m scripts.list_words
	$(BIN)/python -m scripts.command_index

pictures: $(STAMP) ## take the pictures that README and docs show, of pages on a real cluster
	$(BIN)/python -m tests.web.pictures

golden: $(STAMP) ## keep an export for the tests, with what it leads to now (NAME=spring EXPORT=file)
	$(BIN)/python -m tests.support.golden "$(NAME)" $(EXPORT)

story-minutes: $(STAMP) $(NODE_STAMP) ## play the stories, and renew their minutes in tests/stories/minutes
	RENEW_MINUTES=1 $(TEST_FILES) tests/stories
	RENEW_MINUTES=1 $(BIN)/python -m tests.release.full_size

untried-actions: $(STAMP) $(NODE_STAMP) ## list the pages' changing requests that no test has sent (PAGE_COVERAGE=folder, as for the tests)
	$(BIN)/python -m tests.web.actions

##@ More tests

test-all: test slow-test mutations cluster-test extended-test ## all tests that CI runs, and the extended ones

slow-test: $(STAMP) $(NODE_STAMP) ## run the tests that start no server but take long: simulation, fuzzing, forged logs
	$(ALL_CORES) --tier=slow

mutations: $(STAMP) ## remove each guard against a known bug, and show how a test then fails
	$(ALL_CORES) --mutations -m '(fails_without or mutation) and not long' $(MUTATIONS_REPORT)

cluster-test: $(STAMP) $(NODE_STAMP) ## run the other tests that start real servers, with one story and the README's commands
	$(TEST_FILES) --tier=cluster

extended-test: $(STAMP) $(NODE_STAMP) ## run what CI leaves out of test-all: stories, rare features, whole hosts, older upgrades
	$(TEST_FILES) --tier=extended

story-test: $(STAMP) $(NODE_STAMP) ## run only the stories, in which made-up organisations hold their votes with real settings
	$(TEST_FILES) tests/stories

##@ Before a release

release-check: $(STAMP) $(NODE_STAMP) ## run what CI cannot, mostly in containers (as root; PARTS="readings webkit full-size nginx apache demo-13 demo-12 test-13 test-12 compose host swarm")
	$(BIN)/python -m tests.release $(PARTS)

test-long: $(STAMP) $(NODE_STAMP) ## run what make test-all leaves out: rare procedures, and all forged entries
	$(TEST_FILES) --tier=long

test-versions: wheel $(TOOLS)/bin/uv ## hold the demo with the oldest packages allowed, and the newest (PYTHONS="python3.16" for other Pythons)
	$(call DEMO_WITH,$(BIN)/python,lowest-direct)
	$(foreach python,$(or $(PYTHONS),$(PYTHON)),$(call DEMO_WITH,$(python),highest) &&) true

test-compiled: wheels ## run the tests of ledger, tables, audit, failover and dishonest nodes on the compiled wheel
	$(BIN)/python -m zipfile --extract wheels/ballot_ledger-*-cp3*.whl build/copy
	$(IN_COPY) -c 'from ballot.ledger.raft import core; assert core.__file__.endswith(".so")'
	$(IN_COPY) -m pytest -n 3 --dist loadfile -m 'not (long or mutation)' -k 'not test_traps' $(addprefix tests/,$(COMPILED_TESTS))

compose-test: $(STAMP) ## hold an election on compose.yaml's server, through an update of its image (as root)
	$(BIN)/python -m tests.compose

swarm-test: $(STAMP) ## build the image, and test the stack under faults in a real Docker Swarm (as root)
	$(BIN)/python -m tests.swarm

host-test: $(STAMP) ## live a real server's life under systemd, from Debian 12 to 13 (as root; SINCE=COMMIT begins with that release)
	$(BIN)/python -m tests.host $(if $(SINCE),--since $(SINCE))

audit: $(STAMP) $(TOOLS)/bin/pip-audit ## compare what is installed with what was pinned, and look for advisories where there is a network
	$(BIN)/python -m tests.support.dependencies $(TOOLS)/bin/pip-audit

##@ Search for bugs

search: $(STAMP) ## let clubs do random things on a real server, and check every step (CLUBS=100 SEED=7)
	SEARCH_CLUBS=$(or $(CLUBS),100) SEARCH_SEED=$(or $(SEED),$$$$) $(BIN)/python -m pytest tests/stateful

sim: $(STAMP) ## simulate whole clusters under faults (SEEDS=1000 STEPS=2000 FIRST=0 JOBS=2)
	$(BIN)/python -m tests.sim $(if $(SEEDS),--seeds $(SEEDS)) $(if $(STEPS),--steps $(STEPS)) \
		$(if $(FIRST),--first $(FIRST)) $(if $(JOBS),--jobs $(JOBS))

chaos: $(STAMP) ## hurt a real cluster while clients cast (SECONDS=600 SEED=1 ONLY=Redis; as root also its links and a disk)
	$(BIN)/python -m tests.chaos $(if $(SECONDS),--seconds $(SECONDS)) $(if $(SEED),--seed $(SEED)) $(if $(ONLY),--only "$(ONLY)")

load: $(STAMP) ## offer a cluster behind HAProxy ten times what it can take (SECONDS=30 WORKERS="1 2 6 16" CONNECTIONS="120 60")
	$(BIN)/python -m tests.load $(if $(SECONDS),--seconds $(SECONDS)) $(if $(WORKERS),--workers $(WORKERS)) \
		$(if $(CONNECTIONS),--connections $(CONNECTIONS))

fuzz: $(FUZZING)/.installed ## fuzz every parser of outside bytes, guided by coverage (SECONDS=60 each, TARGETS="ballot export"; needs python3.14)
	@$(FUZZING)/bin/python -c 'import atheris' 2>/dev/null || \
		{ echo "atheris has no wheel for this machine: the property tests of make unit stand alone" >&2; exit 1; }
	$(FUZZING)/bin/python -m tests.fuzz $(if $(SECONDS),--seconds $(SECONDS)) $(TARGETS)

fuzz-api: $(STAMP) ## make up requests from the API's document and hold every answer against it (SECONDS=600 SEED=1)
	$(BIN)/python -m tests.support.fuzz $(if $(SECONDS),--seconds $(SECONDS)) $(if $(SEED),--seed $(SEED))

##@ Measure

bench: $(STAMP) ## measure the ledger beside etcd, casts over HTTP, audit, tally (LENGTH=10000,1000000 CATCH_UP=1000000 too)
	$(BIN)/python -m bench.ledger --check $(if $(LENGTH),--length $(LENGTH)) $(if $(CATCH_UP),--catch-up $(CATCH_UP))
	$(BIN)/python -m bench.api --check --clients 64
	$(BIN)/python -m bench.api --check --clients 256
	$(BIN)/python -m bench.audit --check
	$(BIN)/python -m bench.compare --check
	$(BIN)/python -m bench.rebuild --check
	$(BIN)/python -m bench.scrub --check
	$(BIN)/python -m bench.events --check
	$(BIN)/python -m bench.tally
	$(BIN)/python -m bench.party_lists --check
	$(BIN)/python -m bench.mail
	$(BIN)/python -m bench.meeting --check
	$(BIN)/python -m bench.meeting.business --check
	$(BIN)/python -m bench.roll --check
	$(BIN)/python -m bench.stalls --check
	$(BIN)/python -m bench.codes --check
	$(BIN)/python -m bench.console --check
	$(BIN)/python -m bench.backups --check

bench-loops: $(STAMP) $(NODE_STAMP) ## run the cluster tests on a quiet machine, and fail if a function blocks an event loop
	WATCH_LOOPS=1 $(TEST_FILES) -m '($(SERVERS)) and not long' -W 'error:something held an event loop'

city: $(STAMP) ## hold the election of a whole city again, with 105,928 voters (BALLOTS=1000)
	$(BIN)/python -m bench.city $(if $(BALLOTS),--ballots $(BALLOTS))

##@ Install and build

venv: $(STAMP) ## make the virtual environment .venv with pinned versions, and with the test tools

lock: $(STAMP) $(TOOLS)/bin/uv ## after a change of dependencies: the hashes of every package into requirements.txt, and subsets into deploy/
	$(LOCK) --all-extras -o requirements.txt
	$(LOCK) --extra node -o deploy/requirements.txt
	$(LOCK) --extra host --extra build -o deploy/host-requirements.txt
	$(LOCK) --extra embedded --extra build -o deploy/demo-requirements.txt

# In a copy, so that nothing of an earlier build gets into a wheel, and nothing compiled into this folder.
wheel: $(STAMP) ## build a pure wheel into wheels/
	rm -rf build/copy wheels/ballot_ledger-*
	mkdir -p build/copy
	$(SOURCES) | tar -x -C build/copy --exclude=biome.json
	BALLOT_COMPILE=0 $(WHEEL) build/copy

wheels: wheel ## build that and one compiled with mypyc (needs a C compiler)
	BALLOT_COMPILE=1 $(WHEEL) build/copy

client: $(STAMP) $(NODE_STAMP) ## pack the typed JavaScript client into dist/, for npm install
	$(BIN)/python packages/client/pack.py dist

clean: ## remove .venv, builds and caches; a cluster's data stays
	rm -rf $(VENV) node_modules .fuzz build dist *.egg-info .mypy_cache .ruff_cache .pytest_cache .hypothesis .coverage
	find . -name __pycache__ -type d -prune -exec rm -rf {} +

# What the targets above need.

python:
	@sh scripts/restore-links.sh
	@[ "$$(uname -s)" = Linux ] || [ -z "$(filter up demo test,$(MAKECMDGOALS))" ] || \
		{ echo "The servers need Linux: use a virtual machine or, on Windows, WSL" >&2; exit 1; }
	@[ ! -x $(BIN)/pip ] || $(BIN)/python -c 'import sys; sys.exit(sys.version_info < (3, 15))' || \
		{ echo "$(VENV) has no Python 3.15 or newer: run make clean, and try again" >&2; exit 1; }
	@[ -x $(BIN)/pip ] || $(PYTHON) -c 'import sys; sys.exit(sys.version_info < (3, 15))' || \
		{ echo "Python 3.15 or newer is needed: set PYTHON, for example make PYTHON=python3.15" >&2; exit 1; }
	@[ -x $(BIN)/pip ] || $(PYTHON) -c 'import ensurepip, venv' 2>/dev/null || \
		{ echo "$(PYTHON) cannot make virtual environments: it lacks the module venv or ensurepip" >&2; exit 1; }
	@[ -x $(BIN)/pip ] || $(PYTHON) -m venv $(VENV)

# The system's Redis, else Debian's.
redis: python
	@sh scripts/provide.sh $(VENV) "redis-server valkey-server" redis-server redis-tools || \
		{ echo "Redis is missing: install redis-server or valkey-server, and run this again" >&2; exit 1; }

# Without one, the tests that need it are skipped, and pytest's summary says so.
browser: python
	@sh scripts/provide.sh $(VENV) "chromium-headless-shell chromium" chromium-headless-shell chromium-common fonts-dejavu-core || true

$(STAMP): setup.cfg pyproject.toml requirements.txt | python
	$(BIN)/python -m pip install --quiet --require-hashes -r requirements.txt
	$(BIN)/python -m pip install --quiet --no-build-isolation --no-deps -e .
	@touch $@ $(DEMO_STAMP)

$(DEMO_STAMP): setup.cfg pyproject.toml deploy/demo-requirements.txt | python
	$(BIN)/python -m pip install --quiet --require-hashes -r deploy/demo-requirements.txt
	$(BIN)/python -m pip install --quiet --no-build-isolation --no-deps -e .
	@touch $@

quick-test extended-test unit slow-test mutations test-long cluster-test story-test election-test bench-loops pictures: redis browser
test-versions test-compiled fuzz-api search chaos load bench city: redis

$(TOOLS)/bin/uv:
	$(PYTHON) -m venv $(TOOLS)
	$(TOOLS)/bin/pip install --quiet uv==$(UV)

$(TOOLS)/bin/pip-audit:
	$(PYTHON) -m venv $(TOOLS)
	$(TOOLS)/bin/pip install --quiet pip-audit==$(PIP_AUDIT)

# atheris has no wheel for Python 3.15 yet.
$(FUZZING)/.installed: requirements.txt | python
	python3.14 -m venv $(FUZZING)
	$(FUZZING)/bin/pip install --quiet --require-hashes -r requirements.txt
	@touch $@

# What checks the pages, in the versions of package-lock.json.
$(NODE_STAMP): package-lock.json
	@node -e 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' || { echo "Node.js 26 or newer is needed" >&2; exit 1; }
	npm ci --no-audit --no-fund
	@touch $@
