# The proof that a release needs. A release workflow calls it with the image that it is about to publish, and goes on only if it succeeds:
#
#   gate:
#     uses: OWNER/REPOSITORY/.github/workflows/gate.yml@main
#     with:
#       image: some/elastickv:tag
#       suite: OWNER/REPOSITORY
name: gate
on:
  workflow_call:
    inputs:
      image:
        description: The node under test
        type: string
        required: true
      suite:
        description: The repository that holds this workflow; only a caller in another one must say it
        type: string
        default: ""
      budget:
        description: How long each shard may take; if it does not suffice, the gate stays closed
        type: string
        default: 60m
      known-issues:
        description: A file of known issues in this repository, or elastickv for the list that ships with the suite
        type: string
        default: ""
      accept-known:
        description: Whether the gate opens although known issues still show
        type: boolean
        default: false
      allow-skip:
        description: What may stay untested, with commas between the names; the gate prints this value before its first run
        type: string
        default: ""
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    env:
      BUDGET: ${{ inputs.budget }}
      IMAGE: ${{ inputs.image }}
      KNOWN_ISSUES: ${{ inputs.known-issues }}
      ACCEPT_KNOWN: ${{ inputs.accept-known }}
      ALLOW_SKIP: ${{ inputs.allow-skip }}
      SHARD: ${{ matrix.shard }}/2
    steps:
      - uses: actions/checkout@v4
        with:
          repository: ${{ inputs.suite || github.repository }}
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - run: docker pull "$IMAGE"
      - run: make images BASE_IMAGE=debian:bookworm-slim
      # As root: disk faults need loop devices, and a gate that skips them stays closed.
      - run: sudo --preserve-env env "PATH=$PATH" make gate
      - if: always()
        run: sudo chown -R "$USER" .
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: gate-${{ matrix.shard }}
          path: |
            store/campaigns
            store/**/plan.json
            store/**/summary.txt
            store/**/report.html
