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

# What is tested, and where its runs are kept.
subject = $(call option,--defect,DEFECT) $(call option,--node-binary,NODE_BINARY) $(call option,--driver,DRIVER) $(call option,--image,IMAGE) \
  $(call option,--commit,COMMIT) $(call each,--node-arg,$(value NODE_ARG)) $(call each,--node-env,$(node_env)) $(call switch,--no-encryption,NO_ENCRYPTION) \
  $(call option,--known-issues,KNOWN_ISSUES) $(call switch,--accept-known,ACCEPT_KNOWN) $(call option,--store,STORE) $(call option,--archive,ARCHIVE)

# Options of a single run.
run = $(call option,--seed,SEED) $(call each,--engine,$(value ENGINE)) $(call option,--base-port,BASE_PORT) $(call option,--client,CLIENT) \
  $(call switch,--keep,KEEP) $(call switch,--discard-disks,DISCARD_DISKS) $(subject)

options = $(call option,--time-limit,TIME_LIMIT) $(call option,--rate,RATE) $(call option,--concurrency,CONCURRENCY) $(call option,--workload,WORKLOAD) \
  $(call option,--value-size,VALUE_SIZE) $(call option,--value-shape,VALUE_SHAPE) $(call option,--nodes,NODES) $(call option,--faults,FAULTS) \
  $(call option,--captures,CAPTURES) $(call option,--plan,PLAN) $(run_name) $(run)

.PHONY: help build images doctor rollout repro defects sensitivity mutants soak test test-one format format-check lint bench clean

help: ## List the targets
	@awk -F ':.*## ' '/^[a-z%-]+:.*## / { printf "  make %-14s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

# Compiled for this machine beforehand: a run starts its nodes dozens of times, and half of its work was to compile them.
PUBLISH := dotnet publish -c $(CONFIGURATION) --use-current-runtime -p:PublishReadyToRun=true -p:NuGetLockFilePath=obj/native.lock.json -v q -nologo

build: ## Build everything; leaves artifacts/bin/elastickv-jepsen and artifacts/bin/elastickv-node
	@$(PUBLISH) harness/cli/src --no-self-contained -o artifacts/lib/jepsen
	@$(PUBLISH) docker/node/src --no-self-contained -o artifacts/lib/node
	@mkdir -p $(BIN)
	@ln -sfn ../lib/jepsen/elastickv-jepsen $(BIN)/elastickv-jepsen
	@ln -sfn ../lib/node/elastickv-node $(BIN)/elastickv-node

# Any image with glibc and apt, or with OpenSSL, iptables and iproute2 in it. The default is made of Debian packages, which needs root and debootstrap.
BASE_IMAGE ?= elastickv-jepsen/base

images: build ## Build the images of the node and of the toolbox; BASE_IMAGE=debian:bookworm-slim where a registry can be reached
	@$(PUBLISH) docker/node/src --self-contained -p:RunAnalyzers=false -o artifacts/image/node
	@docker/images/build $(BASE_IMAGE)

doctor: build ## Say what this machine offers a run: Engine, images, kernel, disk, memory, each with the remedy
	@$(JEPSEN) doctor

rollout: build ## The main job: a three-node cluster through the rollout under faults, then the verdict
	@$(JEPSEN) rollout $(options)

repro: build ## List what make repro-NAME can show: scenarios and planted defects, one a line, the name first
	@$(JEPSEN) scenarios
	@$(JEPSEN) defects

repro-%: build ## Show one kind of mistake: a scenario, or a planted defect in its scenario; with NODE_BINARY or IMAGE, whether that node has it
	@$(JEPSEN) scenario $* $(call option,--repeat,REPEAT) $(run)

# Options of a campaign: SEED is for nightly only.
campaign = $(call option,--budget,BUDGET) $(call option,--shard,SHARD) $(call option,--allow-skip,ALLOW_SKIP) $(subject)

.PHONY: nightly gate

nightly: build ## Scenarios and random plans, new ones every day, for as long as BUDGET=1h lasts; SHARD=2/4 is one machine's part
	@$(JEPSEN) campaign nightly $(call option,--seed,SEED) $(campaign)

gate: build ## The proof that a release needs: every scenario, workload and fault; unknown if BUDGET did not suffice, or if anything is skipped that ALLOW_SKIP does not name
	@$(JEPSEN) campaign gate $(campaign)

DEFECTS := stale-read ack-before-commit storage-envelope-skipped
SEEDS ?= 1 2 3 4 5 6 7 8 9 10

defects: build ## Three planted defects in the main job's random plans, over SEEDS: each must be found in nine of ten
	@scripts=0; for defect in $(DEFECTS); do found=0; total=0; for seed in $(SEEDS); do total=$$((total+1)); \
	  code=0; $(JEPSEN) rollout --defect $$defect --workload $(or $(WORKLOAD),registers) --seed $$seed --name defect-$$defect $(call option,--driver,DRIVER) $(call option,--store,STORE) >/dev/null 2>&1 || code=$$?; \
	  [ $$code -eq 1 ] && found=$$((found+1)) || echo "  $$defect seed $$seed: exit $$code"; done; \
	  echo "$$defect: found in $$found of $$total runs"; [ $$((found*10)) -ge $$((total*9)) ] || scripts=1; done; exit $$scripts

sensitivity: build ## Each planted defect over SEEDS, and a sound node beside it: who found what; SHARD=1/4, ONLY="H-01 stale-read", RESULTS=FILE to go on, REPORT=docs/sensitivity.md
	@$(JEPSEN) sensitivity --seeds "$(SEEDS)" $(call option,--shard,SHARD) $(call option,--only,ONLY) $(call option,--results,RESULTS) $(call option,--report,REPORT) \
	  $(call option,--driver,DRIVER) $(call option,--store,STORE)

mutants: ## Plant small mistakes in the checker, one at a time, and see whether its tests notice; AREA=Disks/Nonces, SAMPLE=600, SURVIVORS=1; leaves artifacts/mutants/report.html
	@.ci/mutants artifacts/mutants $(call option,--area,AREA) $(call option,--sample,SAMPLE) $(call option,--seed,SEED) $(call option,--patience,PATIENCE) \
	  $(call option,--filter,TESTS) $(call switch,--survivors,SURVIVORS)

soak: build ## Clean runs over SEEDS; every one must be judged valid
	@bad=0; for seed in $(SEEDS); do code=0; $(JEPSEN) rollout --seed $$seed --name soak $(call option,--driver,DRIVER) $(call option,--store,STORE) >/dev/null 2>&1 || code=$$?; \
	  echo "seed $$seed: exit $$code"; [ $$code -eq 0 ] || bad=1; done; exit $$bad

test: ## Build and run every test; the last line is N passed, N failed, N skipped
	@CONFIGURATION=$(CONFIGURATION) .ci/test

test-one: ## Run the tests whose name contains NAME: make test-one NAME=Sidecar
	@dotnet test $(SOLUTION) -c $(CONFIGURATION) -nologo -v q --filter "FullyQualifiedName~$(NAME)"

# CS8618: a fixture's fields are set in its SetUp, which only the build's own suppressor knows.
FORMAT := dotnet format $(SOLUTION) --no-restore --exclude-diagnostics CS8618

format: ## Format the code
	@dotnet restore $(SOLUTION) -v q && $(FORMAT)

format-check: ## Fail if the code is not formatted
	@dotnet restore $(SOLUTION) -v q && $(FORMAT) --verify-no-changes

lint: ## Lint the shell scripts and the JavaScript; the build lints C#
	@.ci/lint

bench: build ## Measure: node throughput, checkers, scans; ratios in one run; the report and the store in a browser, where there is Chromium
	@$(JEPSEN) bench node
	@$(JEPSEN) bench scan
	@$(JEPSEN) bench checkers
	@dotnet test workloads/tests -c $(CONFIGURATION) -nologo -v q --logger "console;verbosity=normal" --filter FullyQualifiedName~Measurement.Measure | grep '^  history of\|^ *Failed' || true
	@dotnet test harness/tests -c $(CONFIGURATION) -nologo -v q --logger "console;verbosity=normal" --filter FullyQualifiedName~Measurement.Measure | grep '^  report of\|^  store of\|^ *Failed\|Chromium' || true

clean: ## Remove what was built, every stored run, and what runs left in a Docker Engine
	@if [ -x $(JEPSEN) ]; then $(JEPSEN) clean --discard-disks || true; else echo 'nothing is built here: what killed runs left in an Engine goes with make build clean, or with the next run'; fi
	@rm -rf artifacts store && find . -name bin -o -name obj | grep -v '^./.git' | xargs rm -rf
