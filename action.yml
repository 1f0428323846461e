name: elastickv-jepsen
description: Runs a campaign of Jepsen-style tests against an elastickv image or binary, or merges the shards of one.
inputs:
  campaign:
    description: pull-request, nightly, gate, or the path of a campaign file
    default: pull-request
  install-only:
    description: Whether to only put elastickv-jepsen on the PATH, for your own steps (true or false)
  fail-fast:
    description: Whether the campaign ends at its first proven failure (true or false)
  project:
    description: The project file, or none. The default is jepsen.json, if there is one. Inputs override it.
  image:
    description: The node under test, as an image. It is pulled if the runner does not have it.
  binary:
    description: The node under test, as the path of a program. The default is the project file's, or the reference node.
  instrument:
    description: The node under test, as a Go checkout that is built with points. An earlier build may then be one too.
  go-build-args:
    description: With instrument, the flags and the package for go build, one on each line
  diff:
    description: For pull-request on a node with points, a diff file or the base revision of the workspace
  commit:
    description: The commit that the node was built from, for reports and trends
  known-issues:
    description: >-
      Files of known issues, one on each line; elastickv is the list that ships with the suite. With auto, the project
      file names the lists and says whether they are accepted; without that file, auto means elastickv.
    default: auto
  accept-known:
    description: Whether runs pass if they show only known issues (true or false)
    default: "true"
  against:
    description: The base to compare with, as the same kind of build as the node, or self. Only what it does not show fails.
  against-commit:
    description: The hash of the commit that the base was built from, so that its stored results outlast a rebuild
  last-good:
    description: For a nightly, the last build that passed, given like against. It tells regressions from old bugs.
  drop-known:
    description: Known issues to treat as fixed, separated by commas
  upgrade-from:
    description: The previous release, as the same kind of build as the node, for the tests of upgrades
  node-args:
    description: Arguments to add to every node, one on each line
  node-env:
    description: Variables to set for every node, one NAME=VALUE on each line. The artifact holds the values
  no-encryption:
    description: Whether the nodes run without encryption (true or false)
  groups:
    description: The number of Raft groups
  kek-service:
    description: The key service that holds the KEK, such as vault
  admin-binary:
    description: The elastickv-admin executable whose commands the gate tests. The default is the one beside the binary.
  install-key-services:
    description: Whether to install vault and moto from conda-forge, if the campaign may need them (true or false)
    default: "true"
  install-referee:
    description: Whether to install redis-server from conda-forge, which decides between two builds' answers (true or false)
    default: "true"
  allow-skip:
    description: Waivers. The faults, workloads or steps that may stay untested, separated by commas.
  require-promises:
    description: The promises that must be kept, separated by commas, or all
  budget:
    description: How long the campaign may take, such as 30m
  cost-budgets:
    description: By how many percent a measure of cost may be worse, one on each line, such as small-write-throughput=15
  shard:
    description: The part of the campaign that this job runs, such as 2/4
  separate:
    description: Whether the last two of three or more shards only compare answers and measure cost (true or false)
  jobs:
    description: How many clusters run side by side
  seed:
    description: The first seed of a nightly campaign. All shards need the same one.
  baseline:
    description: The folder of an earlier campaign, to report which causes are new, still there or gone
  archive:
    description: The PostgreSQL database that keeps the runs, as postgres://user:password@host/database. Pass a secret.
  registry:
    description: The registry to log in to. The default is Docker Hub.
  registry-username:
    description: The user name for the registry
  registry-password:
    description: The password or token for the registry. Without it there is no login.
  merge:
    description: Instead of running a campaign, merge the shards whose artifacts match this pattern
  artifact:
    description: The name of the artifact to upload
    default: elastickv-jepsen
  fail-on-verdict:
    description: Whether an invalid or unknown verdict fails the step (true or false). Errors always do.
    default: "true"
  checksum:
    description: >-
      The line of SHA256SUMS for the release's tarball. That file is downloaded, and any other content fails the job.
  version:
    description: Without checksum, the release to download. If this is not a release tag, the action builds its own source.
    default: ${{ github.action_ref }}
  repository:
    description: The repository that has the release
    default: ${{ github.action_repository }}
outputs:
  verdict:
    description: valid, invalid, unknown or error
    value: ${{ steps.run.outputs.verdict }}
runs:
  using: composite
  steps:
    - id: download
      name: Download the suite
      shell: bash
      env:
        INPUT_CHECKSUM: ${{ inputs.checksum }}
        INPUT_VERSION: ${{ inputs.version }}
        INPUT_REPOSITORY: ${{ inputs.repository }}
      run: '"$GITHUB_ACTION_PATH/.github/action/download"'
    - if: steps.download.outputs.found != 'true'
      uses: actions/setup-dotnet@v5
      with:
        dotnet-version: 11.0.x
    - if: steps.download.outputs.found != 'true'
      name: Build the suite
      shell: bash
      env:
        ELASTICKV_JEPSEN_VERSION: ${{ steps.download.outputs.version }}
      run: make -C "$GITHUB_ACTION_PATH" install "PREFIX=$RUNNER_TEMP/elastickv-jepsen"
    - if: inputs.install-only == 'true'
      name: Put the suite on the PATH
      shell: bash
      run: echo "$RUNNER_TEMP/elastickv-jepsen/bin" >>"$GITHUB_PATH"
    - id: instrument
      if: inputs.instrument
      name: Build the node with points
      shell: bash
      env:
        INPUT_INSTRUMENT: ${{ inputs.instrument }}
        INPUT_PROJECT: ${{ inputs.project }}
        INPUT_GO_BUILD_ARGS: ${{ inputs.go-build-args }}
        INPUT_AGAINST: ${{ inputs.against }}
        INPUT_LAST_GOOD: ${{ inputs.last-good }}
      run: '"$GITHUB_ACTION_PATH/.github/action/instrument"'
    - id: packages
      name: Choose the programs that the campaign needs
      shell: bash
      env:
        KEY_SERVICES: >-
          ${{ inputs.install-key-services == 'true' && !inputs.merge
          && (inputs.campaign != 'pull-request' || inputs.kek-service) && 'key-services' || '' }}
        REFEREE: ${{ inputs.install-referee == 'true' && inputs.against != 'none' && inputs.against && 'referee' || '' }}
      run: '"$GITHUB_ACTION_PATH/.github/action/packages"'
    - id: tools
      if: steps.packages.outputs.arguments
      uses: mamba-org/setup-micromamba@v3
      with:
        micromamba-version: 2.9.0-0
        environment-name: elastickv-jepsen
        create-args: --override-channels -c conda-forge ${{ steps.packages.outputs.arguments }}
        init-shell: none
    - if: inputs.registry-password
      uses: docker/login-action@v4
      with:
        registry: ${{ inputs.registry }}
        username: ${{ inputs.registry-username }}
        password: ${{ inputs.registry-password }}
    - if: inputs.merge
      uses: actions/download-artifact@v7
      with:
        pattern: ${{ inputs.merge }}
        path: ${{ runner.temp }}/jepsen-shards
        merge-multiple: true
    # Disk and clock faults need root. Root still reads the registry login of the runner's user.
    - id: run
      if: inputs.install-only != 'true'
      name: Run the suite
      shell: bash
      env:
        INPUT_CAMPAIGN: ${{ inputs.campaign }}
        INPUT_FAIL_FAST: ${{ inputs.fail-fast }}
        INPUT_PROJECT: ${{ inputs.project }}
        INPUT_IMAGE: ${{ inputs.image }}
        INPUT_BINARY: ${{ steps.instrument.outputs.binary || inputs.binary }}
        INPUT_DIFF: ${{ inputs.diff }}
        INPUT_COMMIT: ${{ inputs.commit }}
        INPUT_KNOWN_ISSUES: ${{ inputs.known-issues }}
        INPUT_ACCEPT_KNOWN: ${{ inputs.accept-known }}
        INPUT_AGAINST: ${{ steps.instrument.outputs.against || inputs.against }}
        INPUT_AGAINST_COMMIT: ${{ inputs.against-commit }}
        INPUT_LAST_GOOD: ${{ steps.instrument.outputs.last-good || inputs.last-good }}
        INPUT_DROP_KNOWN: ${{ inputs.drop-known }}
        INPUT_UPGRADE_FROM: ${{ inputs.upgrade-from }}
        INPUT_NODE_ARGS: ${{ inputs.node-args }}
        INPUT_NODE_ENV: ${{ inputs.node-env }}
        INPUT_NO_ENCRYPTION: ${{ inputs.no-encryption }}
        INPUT_GROUPS: ${{ inputs.groups }}
        INPUT_COST_BUDGETS: ${{ inputs.cost-budgets }}
        INPUT_ADMIN_BINARY: ${{ inputs.admin-binary }}
        INPUT_KEK_SERVICE: ${{ inputs.kek-service }}
        JEPSEN_TOOLS: ${{ steps.tools.outputs.environment-path }}
        INPUT_ALLOW_SKIP: ${{ inputs.allow-skip }}
        INPUT_REQUIRE_PROMISES: ${{ inputs.require-promises }}
        INPUT_BUDGET: ${{ inputs.budget }}
        INPUT_SHARD: ${{ inputs.shard }}
        INPUT_SEPARATE: ${{ inputs.separate }}
        INPUT_JOBS: ${{ inputs.jobs }}
        INPUT_SEED: ${{ inputs.seed }}
        INPUT_BASELINE: ${{ inputs.baseline }}
        INPUT_ARCHIVE: ${{ inputs.archive }}
        INPUT_MERGE: ${{ inputs.merge }}
        INPUT_FAIL_ON_VERDICT: ${{ inputs.fail-on-verdict }}
      run: '"$GITHUB_ACTION_PATH/.github/action/as-root" run'
    - if: always() && inputs.install-only != 'true'
      name: Collect the results
      shell: bash
      env:
        INPUT_ARTIFACT: ${{ inputs.artifact }}
        INPUT_MERGE: ${{ inputs.merge }}
      run: '"$GITHUB_ACTION_PATH/.github/action/as-root" collect'
    - if: always() && inputs.install-only != 'true'
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: ${{ runner.temp }}/jepsen-upload
        overwrite: true
