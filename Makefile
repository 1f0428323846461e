# Everything a developer, the nightly job or the release gate runs is one line here.
# Any option of `elastickv-jepsen rollout` can be given as a variable: make rollout SEED=7 TIME_LIMIT=60 DEFECT=stale-read

SHELL := bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

CONFIGURATION ?= Release
BIN := artifacts/bin
SOLUTION := Elastickv.Jepsen.sln
JEPSEN := $(BIN)/elastickv-jepsen

# Variables reach the suite as they were typed: make does not expand them, and the shell gets them quoted. Only a leading ~/ is expanded.
quote = '$(subst ','\'',$1)'
text = $(if $(filter ~/%,$(firstword $(value $1))),"$$HOME"/$(call quote,$(subst ^~/,,^$(value $1))),$(call quote,$(value $1)))
# $(call option,--seed,SEED); an empty variable is not passed on.
option = $(if $(value $2),$1 $(call text,$2))
# One option for each word of the variable.
each = $(foreach word,$2,$(call quote,$1=$(word)))
no := 0 false False FALSE no No NO off Off OFF n N
switch = $(if $(filter-out $(no),$(value $2)),$1)

# Other programs set NAME and NODE_ENV=production in the environment.
run_name = $(if $(filter command line,$(origin NAME)),$(call option,--name,NAME))
node_env = $(if $(filter command line,$(origin NODE_ENV))$(findstring =,$(value NODE_ENV)),$(value NODE_ENV))

# KNOWN_ISSUES is one file, whose path may have spaces, or several lists with spaces between them.
known_issues = $(if $(shell test -e $(call text,KNOWN_ISSUES) && echo one),$(call option,--known-issues,KNOWN_ISSUES), \
  $(foreach list,$(value KNOWN_ISSUES),$(call option,--known-issues,list)))

# What is tested, and where its runs are kept.
subject = $(call option,--defect,DEFECT) $(call option,--node-binary,NODE_BINARY) $(call option,--driver,DRIVER) $(call option,--image,IMAGE) \
  $(call option,--requests,REQUESTS) $(call option,--allow-program,ALLOW_PROGRAM) \
  $(call option,--commit,COMMIT) $(call each,--node-arg,$(value NODE_ARG)) $(call each,--node-env,$(node_env)) $(call switch,--no-encryption,NO_ENCRYPTION) \
  $(call option,--admin-binary,ADMIN_BINARY) $(call option,--features,FEATURES) \
  $(call option,--settings-file,SETTINGS_FILE) $(call each,--setting,$(value SETTING)) \
  $(call option,--groups,GROUPS) $(call option,--kek-service,KEK_SERVICE) $(call option,--upgrade-from,UPGRADE_FROM) $(call switch,--keys-in-scope,KEYS_IN_SCOPE) \
  $(known_issues) $(call each,--drop-known,$(value DROP_KNOWN)) \
  $(call switch,--accept-known,ACCEPT_KNOWN) $(call option,--store,STORE) $(call option,--archive,ARCHIVE) \
  $(call option,--against,AGAINST) $(call option,--against-budget,AGAINST_BUDGET) $(call option,--against-commit,AGAINST_COMMIT)

# Options of a single run.
run = $(call option,--seed,SEED) $(call each,--engine,$(value ENGINE)) $(call option,--base-port,BASE_PORT) $(call option,--client,CLIENT) \
  $(call switch,--keep,KEEP) $(call switch,--discard-disks,DISCARD_DISKS) $(call switch,--verbose,VERBOSE) \
  $(call switch,--no-compact,NO_COMPACT) $(call option,--repeat,REPEAT) $(call option,--cause,CAUSE) $(call switch,--bisect,BISECT) $(subject)

options = $(call option,--time-limit,TIME_LIMIT) $(call option,--rate,RATE) $(call option,--concurrency,CONCURRENCY) $(call option,--workload,WORKLOAD) \
  $(call option,--value-size,VALUE_SIZE) $(call option,--value-shape,VALUE_SHAPE) $(call option,--nodes,NODES) $(call option,--faults,FAULTS) \
  $(call option,--captures,CAPTURES) $(call option,--generator,GENERATOR) $(call option,--plan,PLAN) \
  $(call switch,--optional-faults,OPTIONAL_FAULTS) $(call switch,--dense,DENSE) $(run_name) $(run)

.PHONY: help build install uninstall dist docs images doctor rollout repro defects sensitivity mutants soak test test-one api format format-check lint bench clean

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z%-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

PACKAGING := CONFIGURATION=$(CONFIGURATION) harness/packaging

build: ## Build artifacts/bin/elastickv-jepsen and artifacts/bin/elastickv-node, if their sources changed
	@$(PACKAGING)/build

# For a target that starts the suite once. A build that make build has left is used as it is.
.PHONY: quick-build
quick-build:
	@$(PACKAGING)/build --quick

.PHONY: points-node
points-node: ## Build the reference node with points, as artifacts/bin/elastickv-node-points
	@CONFIGURATION=$(CONFIGURATION) docker/node/points/build

PREFIX ?= /usr/local

install: ## Install the suite, with its own .NET runtime, under PREFIX (/usr/local) and DESTDIR
	@$(PACKAGING)/install add $(call text,PREFIX) $(call text,DESTDIR)

uninstall: ## Remove what make install put under PREFIX and DESTDIR
	@$(PACKAGING)/install remove $(call text,PREFIX) $(call text,DESTDIR)

# Any image with glibc and apt, or with OpenSSL, iptables and iproute2 in it. The default is made of Debian packages, which needs root and debootstrap.
BASE_IMAGE ?= elastickv-jepsen/base

images: build ## Build the reference node and toolbox images; BASE_IMAGE=debian:bookworm-slim if you can reach a registry
	@CONFIGURATION=$(CONFIGURATION) docker/images/build $(BASE_IMAGE)

SUITE_IMAGE ?= elastickv-jepsen/suite

dist: ## Build the tarball, NuGet packages and checksums in artifacts/dist, and the suite's image; RUNTIMES="linux-x64 linux-arm64"
	@$(PACKAGING)/dist $(BASE_IMAGE) $(SUITE_IMAGE) $(RUNTIMES)

doctor: quick-build ## Check this machine for a run: Docker Engine, images, kernel, disk and memory
	@$(JEPSEN) doctor

rollout: quick-build ## Run a three-node cluster through the encryption rollout under faults, and check the result
	@$(JEPSEN) rollout $(options)

repro: build ## List the known bugs, scenarios and planted defects that make repro-NAME can run
	@$(JEPSEN) repro --list
	@$(JEPSEN) scenarios
	@$(JEPSEN) defects

# A bug's id goes to the command repro, unless only scenario has an option, or no node is named and the bug can be planted.
scenario_only = $(strip $(foreach name,KEEP VERBOSE ARCHIVE UPGRADE_FROM CAUSE AGAINST_BUDGET AGAINST_COMMIT,$(call switch,yes,$(name))))
plants = $(if $(value NODE_BINARY)$(value IMAGE)$(node_env),,$(shell $(JEPSEN) defects | grep -wF -- $(call quote,$*)))
repro_command = $(if $(filter U-% C-%,$*),$(if $(or $(scenario_only),$(plants)),scenario,repro),scenario)

repro-%: build ## Run one scenario or planted defect; make repro-U-05 NODE_BINARY=PATH tests your node for a known bug
	@$(JEPSEN) $(repro_command) $* $(if $(filter soak,$*),$(call option,--time-limit,TIME_LIMIT)) $(run)

# Options of a campaign: SEED, GENERATOR, NO_SCENARIOS and LAST_GOOD are for nightly only.
campaign = $(call option,--budget,BUDGET) $(call option,--shard,SHARD) $(call option,--allow-skip,ALLOW_SKIP) \
  $(call option,--jobs,JOBS) $(call option,--baseline,BASELINE) $(call each,--cost-budget,$(value COST_BUDGET)) \
  $(call option,--diff,DIFF) $(call switch,--same-answers,SAME_ANSWERS) $(call switch,--fail-fast,FAIL_FAST) $(call switch,--dry-run,DRY_RUN) \
  $(call option,--approved-changes,APPROVED_CHANGES) $(call option,--reproductions,REPRODUCTIONS) $(call option,--scenarios,SCENARIOS) $(call switch,--separate,SEPARATE) \
  $(call option,--cost-duration,COST_DURATION) $(call option,--require-promises,REQUIRE_PROMISES) $(subject)

.PHONY: nightly gate pull-request

nightly: build ## Run guided swarm plans and scenarios with new seeds every day; BUDGET=1h, SHARD=2/4, JOBS=2, BASELINE=PATH
	@$(JEPSEN) campaign nightly $(call option,--seed,SEED) $(call option,--generator,GENERATOR) $(call switch,--no-scenarios,NO_SCENARIOS) \
	  $(call option,--last-good,LAST_GOOD) $(campaign)

gate: build ## Run the release gate: every scenario but soak, large-store and stalled-*, every workload, most faults; unknown if BUDGET runs out or a skip is not in ALLOW_SKIP
	@$(JEPSEN) campaign gate $(campaign)

pull-request: build ## Run the campaign for a pull request
	@$(JEPSEN) campaign pull-request $(campaign)

.PHONY: crash-sweep
crash-sweep: build $(if $(value NODE_BINARY)$(value IMAGE),,points-node) ## Kill a node with points at each disk call; by default the reference node
	@$(JEPSEN) campaign crash-sweep $(if $(value NODE_BINARY)$(value IMAGE),,--node-binary $(BIN)/elastickv-node-points) $(campaign)

.PHONY: coverage
coverage: build ## List the reference node's branches that CAMPAIGNS="gate nightly" do not execute; BUDGET=30m for the nightly, ADD=1 adds to the last result
	@CONFIGURATION=$(CONFIGURATION) BUDGET=$(call text,BUDGET) .ci/coverage $(call switch,--add,ADD) \
	  $(foreach name,$(or $(value CAMPAIGNS),gate nightly),$(call quote,$(name))) -- \
	  $(call option,--jobs,JOBS) $(call option,--shard,SHARD) $(call option,--allow-skip,ALLOW_SKIP)

DEFECTS := stale-read ack-before-commit storage-envelope-skipped
SEEDS ?= 1 2 3 4 5 6 7 8 9 10

defects: build ## Plant three defects in random rollouts over SEEDS; each must be found in nine runs out of ten
	@scripts=0; for defect in $(DEFECTS); do found=0; total=0; for seed in $(SEEDS); do total=$$((total+1)); \
	  code=0; $(JEPSEN) rollout --defect $$defect --workload $(or $(WORKLOAD),registers) --seed $$seed --name defect-$$defect $(call option,--driver,DRIVER) $(call option,--store,STORE) >/dev/null 2>&1 || code=$$?; \
	  [ $$code -eq 1 ] && found=$$((found+1)) || echo "  $$defect seed $$seed: exit $$code"; done; \
	  echo "$$defect: found in $$found of $$total runs"; [ $$((found*10)) -ge $$((total*9)) ] || scripts=1; done; exit $$scripts

sensitivity: build ## Measure how often each planted defect is found over SEEDS; SHARD=1/4, ONLY="H-01 stale-read", RESULTS=FILE to resume, REPORT=FILE
	@$(JEPSEN) sensitivity --seeds "$(SEEDS)" $(call option,--shard,SHARD) $(call option,--only,ONLY) $(call option,--results,RESULTS) $(call option,--report,REPORT) \
	  $(call option,--driver,DRIVER) $(call option,--store,STORE)

.PHONY: drift
drift: build ## Run 20 clean rollouts and ten planted defects on reference nodes whose formats have drifted
	@.ci/drift nightly

mutants: ## Mutation-test the checker into artifacts/mutants/report.html; AREA=Disks/Nonces, SAMPLE=600, SURVIVORS=1
	@TESTS=$(call text,TESTS) .ci/mutants artifacts/mutants $(call option,--area,AREA) $(call option,--sample,SAMPLE) $(call option,--seed,SEED) $(call option,--patience,PATIENCE) \
	  $(call switch,--survivors,SURVIVORS)

soak: build ## Run rollouts without a defect over SEEDS; every one must be valid
	@bad=0; for seed in $(SEEDS); do code=0; $(JEPSEN) rollout --seed $$seed --name soak $(call option,--driver,DRIVER) $(call option,--store,STORE) >/dev/null 2>&1 || code=$$?; \
	  echo "seed $$seed: exit $$code"; [ $$code -eq 0 ] || bad=1; done; exit $$bad

test: ## Run the quick tests; TIER=recorded, slow, nightly or all runs others. The last line is N passed, N failed, N skipped
	@CONFIGURATION=$(CONFIGURATION) TIER=$(call text,TIER) .ci/test

.PHONY: flaky
flaky: ## Repeat the quick tests under load, and list those that failed; ROUNDS=10, LOOPS=2 busy loops, CORES=1
	@CONFIGURATION=$(CONFIGURATION) ROUNDS=$(call text,ROUNDS) LOOPS=$(call text,LOOPS) CORES=$(call text,CORES) .ci/flaky

.PHONY: snapshots
snapshots: ## Write every test snapshot again, for review with git diff
	@ELASTICKV_JEPSEN_SNAPSHOTS=write dotnet test checker/tests -c $(CONFIGURATION) -p:RunAnalyzers=false --filter 'TestCategory!=Measurement'
	@CONFIGURATION=$(CONFIGURATION) ELASTICKV_JEPSEN_SNAPSHOTS=write .ci/test A_real_run_keeps_its_verdict

test-one: ## Run the tests whose name contains NAME: make test-one NAME=Sidecar
	@CONFIGURATION=$(CONFIGURATION) .ci/test $(call text,NAME)

api: ## List new public types and members in PublicAPI.Unshipped.txt; LOG=FILE reads them from the log of a build
	@.ci/api $(call text,LOG)

# CS8618: a fixture's fields are set in its SetUp, which only the build's own suppressor knows.
FORMAT := dotnet format $(SOLUTION) --no-restore --exclude-diagnostics CS8618

format: ## Format the code
	@dotnet restore $(SOLUTION) -v q && $(FORMAT)

# make lint runs the analyzers, so their slow pass is not repeated here.
format-check: ## Fail if the code is not formatted
	@dotnet restore $(SOLUTION) -v q
	@dotnet format whitespace $(SOLUTION) --no-restore --verify-no-changes
	@dotnet format style $(SOLUTION) --no-restore --verify-no-changes --exclude-diagnostics CS8618

lint: ## Run the C# analyzers, and lint the shell scripts, the Go and the JavaScript
	@CONFIGURATION=$(CONFIGURATION) .ci/lint

docs: build ## Regenerate the reference pages in docs and the JSON Schemas
	@$(JEPSEN) docs docs

.PHONY: cost
cost: build ## Check the cost of encryption, or of a change AGAINST its base; DURATION=5m, COST_BUDGET="write-cpu=15", OUTPUT=DIR
	@$(JEPSEN) bench node --verdict $(call option,--node-binary,NODE_BINARY) $(call option,--image,IMAGE) \
	  $(call option,--against,AGAINST) $(call option,--duration,DURATION) $(call each,--budget,$(value COST_BUDGET)) \
	  $(call option,--output,OUTPUT) $(call option,--defect,DEFECT) $(call switch,--no-encryption,NO_ENCRYPTION) \
	  $(call each,--node-arg,$(value NODE_ARG)) $(call each,--node-env,$(node_env))

bench: build ## Benchmark the node, the checkers, the disk scan, the check of a run, stored results and, if Chromium is installed, the web pages; BASELINE=another elastickv-jepsen
	@$(JEPSEN) bench node
	@$(JEPSEN) bench scan
	@$(JEPSEN) bench checkers
	@$(JEPSEN) bench judge
	@$(JEPSEN) bench audit $(call option,--baseline,BASELINE)
	@.ci/points-bench $(JEPSEN)
	@.ci/confirm-bench $(JEPSEN)
	@$(JEPSEN) rollout --seed 1 --driver process --store artifacts/bench --known-issues elastickv --accept-known \
	  --node-env ELASTICKV_PROFILE=upstream --node-env ELASTICKV_DEFECT=upstream || [ $$? -le 2 ]
	@$(JEPSEN) bench second-check artifacts/bench/latest
	@dotnet test workloads/tests -c $(CONFIGURATION) -nologo -v q --logger "console;verbosity=normal" --filter FullyQualifiedName~Measurement.Measure | grep '^  history of\|^ *Failed' || true
	@ELASTICKV_JEPSEN_PROGRAMS="$$PWD/artifacts/lib" dotnet test harness/cli/tests -c $(CONFIGURATION) -nologo -v q --logger "console;verbosity=normal" --filter 'FullyQualifiedName~LifeMeasurement|FullyQualifiedName~StoreMeasurement' | grep '^  lives:\|^  stored:\|^ *Failed' || true
	@dotnet test harness/tests -c $(CONFIGURATION) -nologo -v q --logger "console;verbosity=normal" --filter FullyQualifiedName~ReadableDiskTests.Measure | grep '^  copy of\|^ *Failed\|^ *Skipped Measure' || true
	@dotnet test harness/browser/tests -c $(CONFIGURATION) -nologo -v q --logger "console;verbosity=normal" --filter FullyQualifiedName~Measurement.Measure | grep '^  report of\|^  store of\|^ *Failed\|Chromium' || true

clean: ## Remove build output, all stored runs, and what killed runs left in the Docker Engine
	@if [ -x $(JEPSEN) ]; then $(JEPSEN) clean --discard-disks || true; else echo 'The suite is not built, so the Docker Engine was not cleaned: make build clean or the next run does that.'; fi
	@rm -rf artifacts store && find . -name bin -o -name obj | grep -v '^./.git' | xargs rm -rf
