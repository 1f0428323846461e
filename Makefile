# Everything a developer, the nightly job or the release gate runs is one line here.
# Any option of `elastickv-jepsen rollout` can be given as a variable: make rollout SEED=7 TIME_LIMIT=60 DEFECT=stale-read

SHELL := bash
.SHELLFLAGS := -eu -o pipefail -c
.DEFAULT_GOAL := help

CONFIGURATION ?= Release
BIN := artifacts/bin
SOLUTION := Elastickv.Jepsen.sln
JEPSEN := $(BIN)/elastickv-jepsen

# Options of a run; an empty one is not passed on.
options = $(if $(SEED),--seed $(SEED)) $(if $(TIME_LIMIT),--time-limit $(TIME_LIMIT)) $(if $(RATE),--rate $(RATE)) \
  $(if $(CONCURRENCY),--concurrency $(CONCURRENCY)) $(if $(WORKLOAD),--workload $(WORKLOAD)) $(if $(NODES),--nodes $(NODES)) $(if $(FAULTS),--faults $(FAULTS)) \
  $(if $(CAPTURES),--captures $(CAPTURES)) $(if $(DEFECT),--defect $(DEFECT)) $(if $(PLAN),--plan $(PLAN)) $(if $(NODE_BINARY),--node-binary $(NODE_BINARY)) \
  $(if $(DRIVER),--driver $(DRIVER)) $(if $(IMAGE),--image $(IMAGE)) $(if $(KEEP),--keep) $(if $(CLIENT),--client $(CLIENT)) $(if $(STORE),--store $(STORE)) \
  $(if $(ARCHIVE),--archive '$(ARCHIVE)')

.PHONY: help build images doctor rollout repro defects sensitivity mutants soak test test-one format format-check bench clean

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
	@$(JEPSEN) scenario $* $(if $(SEED),--seed $(SEED)) $(if $(REPEAT),--repeat $(REPEAT)) $(if $(DEFECT),--defect $(DEFECT)) \
	  $(if $(NODE_BINARY),--node-binary $(NODE_BINARY)) $(if $(DRIVER),--driver $(DRIVER)) $(if $(IMAGE),--image $(IMAGE)) $(if $(STORE),--store $(STORE))

# Options of a campaign: SEED is for nightly only.
campaign = $(if $(BUDGET),--budget $(BUDGET)) $(if $(SHARD),--shard $(SHARD)) $(if $(DEFECT),--defect $(DEFECT)) $(if $(NODE_BINARY),--node-binary $(NODE_BINARY)) \
  $(if $(DRIVER),--driver $(DRIVER)) $(if $(IMAGE),--image $(IMAGE)) $(if $(STORE),--store $(STORE)) $(if $(KNOWN_ISSUES),--known-issues $(KNOWN_ISSUES)) $(if $(ACCEPT_KNOWN),--accept-known) \
  $(if $(ARCHIVE),--archive '$(ARCHIVE)')

.PHONY: nightly gate

nightly: build ## Scenarios and random plans, new ones every day, for as long as BUDGET=1h lasts; SHARD=2/4 is one machine's part
	@$(JEPSEN) campaign nightly $(if $(SEED),--seed $(SEED)) $(campaign)

gate: build ## The proof that a release needs: every scenario, workload and fault; unknown if BUDGET did not suffice
	@$(JEPSEN) campaign gate $(campaign)

DEFECTS := stale-read ack-before-commit storage-envelope-skipped
SEEDS ?= 1 2 3 4 5 6 7 8 9 10

defects: build ## Three planted defects in the main job's random plans, over SEEDS: each must be found in nine of ten
	@scripts=0; for defect in $(DEFECTS); do found=0; total=0; for seed in $(SEEDS); do total=$$((total+1)); \
	  code=0; $(JEPSEN) rollout --defect $$defect --workload $(or $(WORKLOAD),registers) --seed $$seed --name defect-$$defect $(if $(DRIVER),--driver $(DRIVER)) $(if $(STORE),--store $(STORE)) >/dev/null 2>&1 || code=$$?; \
	  [ $$code -eq 1 ] && found=$$((found+1)) || echo "  $$defect seed $$seed: exit $$code"; done; \
	  echo "$$defect: found in $$found of $$total runs"; [ $$((found*10)) -ge $$((total*9)) ] || scripts=1; done; exit $$scripts

sensitivity: build ## Each planted defect over SEEDS, and a sound node beside it: who found what; SHARD=1/4, ONLY="H-01 stale-read", RESULTS=FILE to go on, REPORT=docs/sensitivity.md
	@$(JEPSEN) sensitivity --seeds "$(SEEDS)" $(if $(SHARD),--shard $(SHARD)) $(if $(ONLY),--only "$(ONLY)") $(if $(RESULTS),--results $(RESULTS)) $(if $(REPORT),--report $(REPORT)) \
	  $(if $(DRIVER),--driver $(DRIVER)) $(if $(STORE),--store $(STORE))

mutants: ## Plant small mistakes in the checker, one at a time, and see whether its tests notice; AREA=Disks/Nonces, SAMPLE=600, SURVIVORS=1; leaves artifacts/mutants/report.html
	@.ci/mutants artifacts/mutants $(if $(AREA),--area $(AREA)) $(if $(SAMPLE),--sample $(SAMPLE)) $(if $(SEED),--seed $(SEED)) $(if $(PATIENCE),--patience $(PATIENCE)) \
	  $(if $(TESTS),--filter '$(TESTS)') $(if $(SURVIVORS),--survivors)

soak: build ## Clean runs over SEEDS; every one must be judged valid
	@bad=0; for seed in $(SEEDS); do code=0; $(JEPSEN) rollout --seed $$seed --name soak $(if $(DRIVER),--driver $(DRIVER)) $(if $(STORE),--store $(STORE)) >/dev/null 2>&1 || code=$$?; \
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

bench: build ## Measure: node throughput, checkers, scans; ratios in one run; the report and the store in a browser, where there is Chromium
	@$(JEPSEN) bench node
	@$(JEPSEN) bench scan
	@$(JEPSEN) bench checkers
	@dotnet test workloads/tests -c $(CONFIGURATION) -nologo -v q --logger "console;verbosity=normal" --filter FullyQualifiedName~Measurement.Measure | grep '^  history of\|^ *Failed' || true
	@dotnet test harness/tests -c $(CONFIGURATION) -nologo -v q --logger "console;verbosity=normal" --filter FullyQualifiedName~Measurement.Measure | grep '^  report of\|^  store of\|^ *Failed\|Chromium' || true

clean: ## Remove what was built, every stored run, and what runs left in a Docker Engine
	@if [ -x $(JEPSEN) ]; then $(JEPSEN) clean --discard-disks || true; else echo 'nothing is built here: what killed runs left in an Engine goes with make build clean, or with the next run'; fi
	@rm -rf artifacts store && find . -name bin -o -name obj | grep -v '^./.git' | xargs rm -rf
