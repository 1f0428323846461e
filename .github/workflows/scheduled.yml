# This repository's nightly jobs: campaigns against upstream and the reference node, and the checks that are too slow for CI.
name: scheduled
on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  upstream:
    uses: ./.github/workflows/nightly.yml
    with:
      name: upstream
      source: bootjp/elastickv
      known-issues: elastickv
  reference-node:
    uses: ./.github/workflows/nightly.yml
    with:
      name: reference-node
      source: ""
      known-issues: ""
      soak: true
  checks:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: [trouble, upstream-like, topologies, install, defects, drift, points, signals, thorough]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      # .ci/nightly installs actionlint, vault and moto with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sudo --preserve-env=CI,DOTNET_ROOT env "PATH=$PATH" .ci/nightly "$PART"
        env:
          PART: ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.part }}
          path: |
            store/**/plan.json
            store/**/summary.txt
  # As an ordinary user, like the first make test on a fresh clone.
  flaky:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        cores: [1, 2]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: make flaky ROUNDS=10 LOOPS="$CORES"
        env:
          CORES: ${{ matrix.cores }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: flaky-${{ matrix.cores }}
          path: artifacts/flaky
  advisories:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: dotnet restore Elastickv.Jepsen.sln -p:FailOnAdvisories=true -p:NuGetAudit=true
  mutants:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      # A new sample each day, with enough time for a mutant to meet the recordings.
      - run: make mutants SAMPLE=150 PATIENCE=40 SEED="$GITHUB_RUN_NUMBER"
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: mutants
          path: |
            artifacts/mutants/report.html
            artifacts/mutants/scores.md
            artifacts/mutants/survivors.txt
  # CI builds the packages for x64 only.
  arm64:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: make install "PREFIX=$RUNNER_TEMP/suite"
      - run: .ci/decided "$RUNNER_TEMP/suite/bin/elastickv-jepsen" rollout --driver process --seed 1
