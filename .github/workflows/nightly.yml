# New plans every night, on several machines, for as long as the budget lasts. The page of each job says what was found and how to see it again.
name: nightly
on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:
    inputs:
      budget:
        description: How long each shard runs, for example 90m
        default: 90m
      image:
        description: The node under test; empty for the reference node
        default: ""
permissions:
  contents: read
jobs:
  campaign:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    env:
      BUDGET: ${{ inputs.budget || '90m' }}
      IMAGE: ${{ inputs.image }}
      SHARD: ${{ matrix.shard }}/4
      # The same for all shards, also if midnight comes between them.
      SEED: ${{ github.run_number }}000
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      # A node that is an image needs the toolbox beside it.
      - if: inputs.image
        run: make images BASE_IMAGE=debian:bookworm-slim
      - run: make nightly
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: nightly-${{ matrix.shard }}
          path: |
            store/campaigns
            store/**/plan.json
            store/**/summary.txt
            store/**/report.html
  # What a valid verdict is worth: every planted defect over five seeds, and every mutant of the checker.
  sensitivity:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - run: make build
      - run: sudo --preserve-env=CI,DOTNET_ROOT env "PATH=$PATH" .ci/sensitivity nightly
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: sensitivity
          path: |
            store/**/plan.json
            store/**/summary.txt
  mutants:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - run: make mutants
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: mutants
          path: |
            artifacts/mutants/report.html
            artifacts/mutants/scores.md
            artifacts/mutants/survivors.txt
