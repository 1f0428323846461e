# Runs guided swarm plans and scenarios with new seeds until the budget is spent. Call it on a schedule, as scheduled.yml does.
# Started by hand without an image or a source, it tests the reference node. See docs/ci.md.
name: nightly
on:
  workflow_call:
    inputs:
      name:
        description: The prefix of the artifacts. Two calls in one workflow need different names.
        type: string
        default: nightly
      image:
        description: The node under test, as an image. Use a tag that does not move, so that all shards test the same one.
        type: string
        default: ""
      binary:
        description: The node under test, as the path of a program in the artifact
        type: string
        default: ""
      project:
        description: The project file in the calling repository, or none. The default is jepsen.json, if there is one.
        type: string
        default: ""
      instrument:
        description: The node under test, as a folder of the calling repository that is built with points, such as .
        type: string
        default: ""
      artifact:
        description: An artifact of the calling workflow to download first, which holds the binary or a known-issues file
        type: string
        default: ""
      source:
        description: Without image or binary, the repository whose Dockerfile builds the node. Empty tests the reference node.
        type: string
        default: bootjp/elastickv
      commit:
        description: The commit, branch or tag of source to build, or the commit that image or binary was built from
        type: string
        default: ""
      known-issues:
        description: >-
          Files of known issues in the calling repository, one on each line; elastickv is the shipped list. With auto,
          the project file names the lists and says whether they are accepted; without that file, auto means elastickv.
        type: string
        default: auto
      accept-known:
        description: Whether runs pass if they show only known issues
        type: boolean
        default: true
      against:
        description: The image or binary to compare with, or none. By default a pull request's base is built from source.
        type: string
        default: ""
      last-good:
        description: The last build that passed. With instrument, auto keeps that commit and builds it.
        type: string
        default: ""
      drop-known:
        description: Known issues to treat as fixed, separated by commas
        type: string
        default: ""
      upgrade-from:
        description: The previous release, as the same kind of build as the node, for the tests of upgrades
        type: string
        default: ""
      node-args:
        description: Arguments to add to every node, one on each line
        type: string
        default: ""
      node-env:
        description: Variables to set for every node, one NAME=VALUE on each line
        type: string
        default: ""
      no-encryption:
        description: Whether the nodes run without encryption
        type: boolean
        default: false
      groups:
        description: The number of Raft groups
        type: string
        default: ""
      cost-budgets:
        description: By how many percent a measure of cost may be worse, one on each line, such as small-write-throughput=15
        type: string
        default: ""
      admin-binary:
        description: The path of elastickv-admin in the artifact. The default is the one beside the binary.
        type: string
        default: ""
      kek-service:
        description: The key service that holds the KEK, such as vault
        type: string
        default: ""
      allow-skip:
        description: Waivers. The faults, workloads or steps that may stay untested, separated by commas.
        type: string
        default: ""
      require-promises:
        description: The promises that must be kept, separated by commas, or all
        type: string
        default: ""
      budget:
        description: How long each shard may take, such as 30m
        type: string
        default: 90m
      shards:
        description: How many machines share the campaign
        type: number
        default: 4
      jobs:
        description: How many clusters each machine runs side by side. With 0, the suite chooses.
        type: number
        default: 0
      soak:
        description: Whether the 45-minute soak runs too, as a job of its own
        type: boolean
        default: false
      baseline:
        description: The folder of an earlier campaign to compare with. The default is this workflow's previous result.
        type: string
        default: ""
      registry:
        description: The registry to log in to. The default is Docker Hub.
        type: string
        default: ""
      registry-username:
        description: The user name for the registry
        type: string
        default: ""
      checksum:
        description: >-
          The line of SHA256SUMS for the release's tarball. That file is downloaded, and any other content fails the job.
        type: string
        default: ""
      suite:
        description: The repository of the suite. The default is the one that holds this workflow.
        type: string
        default: ""
    secrets:
      archive:
        description: The PostgreSQL database that keeps the runs, as postgres://user:password@host/database
        required: false
      registry-password:
        description: The password or token for the registry
        required: false
      suite-token:
        description: >-
          A token that can read the suite's repository, if that is private. The caller must then be private too, and be
          given access in that repository's Actions settings.
        required: false
    outputs:
      verdict:
        description: valid, invalid, unknown or error
        value: ${{ jobs.nightly.outputs.verdict }}
  workflow_dispatch:
    inputs:
      image:
        description: The node under test, as an image. Use a tag that does not move, so that all shards test the same one.
        type: string
        default: ""
      source:
        description: Without image or binary, the repository whose Dockerfile builds the node. Empty tests the reference node.
        type: string
        default: ""
      commit:
        description: The commit, branch or tag of source to build, or the commit that image or binary was built from
        type: string
        default: ""
      known-issues:
        description: A file of known issues in the calling repository, or elastickv for the list that ships with the suite
        type: string
        default: ""
      accept-known:
        description: Whether runs pass if they show only known issues
        type: boolean
        default: true
      allow-skip:
        description: Waivers. The faults, workloads or steps that may stay untested, separated by commas.
        type: string
        default: ""
      budget:
        description: How long each shard may take, such as 30m
        type: string
        default: 90m
      shards:
        description: How many machines share the campaign
        type: number
        default: 4
      soak:
        description: Whether the 45-minute soak runs too, as a job of its own
        type: boolean
        default: false
jobs:
  nightly:
    uses: ./.github/workflows/campaign.yml
    with:
      campaign: nightly
      name: ${{ inputs.name || 'nightly' }}
      image: ${{ inputs.image }}
      binary: ${{ inputs.binary }}
      project: ${{ inputs.project }}
      instrument: ${{ inputs.instrument }}
      artifact: ${{ inputs.artifact }}
      source: ${{ inputs.source }}
      commit: ${{ inputs.commit }}
      known-issues: ${{ inputs.known-issues }}
      accept-known: ${{ inputs.accept-known }}
      against: ${{ inputs.against }}
      last-good: ${{ inputs.last-good }}
      drop-known: ${{ inputs.drop-known }}
      upgrade-from: ${{ inputs.upgrade-from }}
      node-args: ${{ inputs.node-args }}
      node-env: ${{ inputs.node-env }}
      no-encryption: ${{ inputs.no-encryption || false }}
      groups: ${{ inputs.groups }}
      admin-binary: ${{ inputs.admin-binary }}
      kek-service: ${{ inputs.kek-service }}
      cost-budgets: ${{ inputs.cost-budgets }}
      allow-skip: ${{ inputs.allow-skip }}
      require-promises: ${{ inputs.require-promises }}
      budget: ${{ inputs.budget }}
      shards: ${{ fromJSON(inputs.shards) }}
      jobs: ${{ inputs.jobs || 0 }}
      baseline: ${{ inputs.baseline }}
      registry: ${{ inputs.registry }}
      registry-username: ${{ inputs.registry-username }}
      checksum: ${{ inputs.checksum }}
      suite: ${{ inputs.suite }}
    secrets:
      suite-token: ${{ secrets.suite-token }}
      archive: ${{ secrets.archive }}
      registry-password: ${{ secrets.registry-password }}
  soak:
    if: inputs.soak
    uses: ./.github/workflows/campaign.yml
    with:
      campaign: soak
      name: ${{ inputs.name || 'nightly' }}-soak
      image: ${{ inputs.image }}
      binary: ${{ inputs.binary }}
      project: ${{ inputs.project }}
      instrument: ${{ inputs.instrument }}
      artifact: ${{ inputs.artifact }}
      source: ${{ inputs.source }}
      commit: ${{ inputs.commit }}
      known-issues: ${{ inputs.known-issues }}
      accept-known: ${{ inputs.accept-known }}
      against: none
      drop-known: ${{ inputs.drop-known }}
      node-args: ${{ inputs.node-args }}
      node-env: ${{ inputs.node-env }}
      kek-service: ${{ inputs.kek-service }}
      allow-skip: ${{ inputs.allow-skip }}
      registry: ${{ inputs.registry }}
      registry-username: ${{ inputs.registry-username }}
      checksum: ${{ inputs.checksum }}
      suite: ${{ inputs.suite }}
    secrets:
      suite-token: ${{ secrets.suite-token }}
      archive: ${{ secrets.archive }}
      registry-password: ${{ secrets.registry-password }}
