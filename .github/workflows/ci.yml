# Runs .ci/run for every push and pull request, and a short campaign against upstream for every pull request.
name: ci
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # .ci/run installs actionlint, vault and moto with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      # Root is needed to build the base image from Debian packages, and for the faults that use loop devices.
      - run: sudo --preserve-env=CI,DOTNET_ROOT env "PATH=$PATH" .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: runs
          path: |
            store/**/summary.txt
            store/**/report.html
            store/**/plan.json
  # The commit that the shipped known issues describe, so that a change upstream cannot fail a pull request here.
  upstream:
    if: github.event_name == 'pull_request'
    uses: ./.github/workflows/campaign.yml
    with:
      campaign: pull-request
      commit: 1b8cafce24af6b277ee481ac9302aba80d41949a
