# Runs a campaign on one or more machines and merges the shards into one verdict. nightly.yml and gate.yml call it;
# call it directly for a pull request. It has the permissions of its caller. See docs/ci.md.
name: campaign
on:
  workflow_call:
    inputs:
      campaign:
        description: pull-request, nightly, gate, or the path of a campaign file in the calling repository
        type: string
        default: pull-request
      name:
        description: The prefix of the artifacts. Two calls in one workflow need different names.
        type: string
        default: jepsen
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
      diff:
        description: For pull-request on a node with points, a diff file or the base revision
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
        description: The image or binary to compare with, self or none. By default a pull request's base is built from source.
        type: string
        default: ""
      last-good:
        description: For a nightly, the last build that passed. With instrument, auto keeps that commit and builds it.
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
        default: ""
      shards:
        description: How many machines share the campaign
        type: number
        default: 1
      separate:
        description: Whether the last two of three or more shards only compare answers and measure cost
        type: boolean
        default: false
      fail-fast:
        description: Whether each shard ends at its first proven failure
        type: boolean
        default: false
      jobs:
        description: How many clusters each machine runs side by side. With 0, the suite chooses.
        type: number
        default: 0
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
        value: ${{ jobs.verdict.outputs.verdict }}
jobs:
  # The image is built once, so that every shard tests the same one.
  prepare:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    outputs:
      shards: ${{ steps.shards.outputs.list }}
      commit: ${{ steps.source.outputs.commit }}
      base: ${{ steps.base-image.outputs.name }}
      base-commit: ${{ steps.base.outputs.commit }}
    steps:
      - id: shards
        name: Number the shards
        env:
          SHARDS: ${{ inputs.shards }}
        run: echo "list=[$(seq -s, "$SHARDS")]" >>"$GITHUB_OUTPUT"
      - id: source
        if: inputs.source && !inputs.image && !inputs.binary && !inputs.instrument
        uses: actions/checkout@v7
        with:
          repository: ${{ inputs.source }}
          ref: ${{ inputs.commit }}
          persist-credentials: false
      - if: steps.source.outputs.commit
        name: Build the node's image with its own Dockerfile
        env:
          IMAGE: elastickv:${{ steps.source.outputs.commit }}
        run: docker build -t "$IMAGE" --label "elastickv-jepsen.build=$IMAGE" .
      # The event's base.sha can be older than the commit that GitHub merged the pull request onto.
      - id: merge
        if: steps.source.outputs.commit == github.sha && endsWith(github.ref, '/merge')
        name: Find the first parent of the merge commit
        run: echo "parent=$(git cat-file commit HEAD | sed -n '2s/^parent //p')" >>"$GITHUB_OUTPUT"
      - id: base
        if: steps.source.outputs.commit && !inputs.against && github.event.pull_request.base.repo.full_name == inputs.source
        uses: actions/checkout@v7
        with:
          repository: ${{ inputs.source }}
          ref: ${{ steps.merge.outputs.parent || github.event.pull_request.base.sha }}
          persist-credentials: false
      # A pull request may repair a base that does not build. It is then tested without a comparison.
      - id: base-image
        if: steps.base.outputs.commit && steps.base.outputs.commit != steps.source.outputs.commit
        name: Build the image of the pull request's base
        continue-on-error: true
        env:
          IMAGE: elastickv:${{ steps.base.outputs.commit }}
        run: docker build -t "$IMAGE" --label "elastickv-jepsen.build=$IMAGE" . && echo "name=$IMAGE" >>"$GITHUB_OUTPUT"
      - if: steps.source.outputs.commit
        name: Save the images
        run: docker save -o "$RUNNER_TEMP/image.tar" elastickv
      - if: steps.source.outputs.commit
        uses: actions/upload-artifact@v7
        with:
          name: ${{ inputs.name }}-image
          path: ${{ runner.temp }}/image.tar
          overwrite: true
  shard:
    needs: prepare
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.prepare.outputs.shards) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: ${{ (inputs.diff || github.event.merge_group || inputs.last-good == 'auto') && '0' || '2' }}
          persist-credentials: false
      - name: Check out the suite at this workflow's own commit
        uses: actions/checkout@v7
        with:
          repository: ${{ inputs.suite || job.workflow_repository }}
          ref: ${{ job.workflow_sha }}
          token: ${{ secrets.suite-token || github.token }}
          path: .elastickv-jepsen
          persist-credentials: false
      - if: inputs.artifact
        uses: actions/download-artifact@v7
        with:
          name: ${{ inputs.artifact }}
      - if: needs.prepare.outputs.commit
        uses: actions/download-artifact@v7
        with:
          name: ${{ inputs.name }}-image
          path: ${{ runner.temp }}
      - if: needs.prepare.outputs.commit
        name: Load the node's image
        run: docker load -i "$RUNNER_TEMP/image.tar"
      - if: inputs.instrument
        uses: actions/setup-go@v7
        with:
          go-version-file: ${{ inputs.instrument }}/go.mod
      - id: base
        if: inputs.instrument && !inputs.against && (endsWith(github.ref, '/merge') || github.event.merge_group)
        name: Check out the pull request's base, to build it with points too
        env:
          BASE: ${{ github.event.merge_group.base_sha }}
          FOLDER: ${{ inputs.instrument }}
        run: .elastickv-jepsen/.github/action/base
      # A commit of the main branch is compared with itself, and so fills the cache of the pull requests on top of it.
      - name: Keep the confirmed bugs, and the results and answers of the base
        uses: actions/cache@v6
        with:
          path: jepsen-store/base-results
          key: >-
            ${{ format('{0}-base-{1}-{2}-{3}', inputs.name, job.workflow_sha, matrix.shard,
            steps.base.outputs.commit || needs.prepare.outputs.base-commit || github.sha) }}
      # A nightly first kills the node at the disk calls that earlier nights did not reach.
      - id: previous
        if: inputs.campaign == 'nightly'
        name: Restore the previous result
        uses: actions/cache/restore@v6
        with:
          path: jepsen-previous
          key: ${{ inputs.name }}-result-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ${{ inputs.name }}-result-
      - id: last-good
        if: inputs.instrument && inputs.last-good == 'auto'
        name: Check out the last commit that passed, to build it with points too
        env:
          FOLDER: ${{ inputs.instrument }}
          PROJECT: ${{ inputs.project }}
        run: .elastickv-jepsen/.github/action/last-good find
      - name: Run the shard
        uses: ./.elastickv-jepsen
        with:
          checksum: ${{ inputs.checksum }}
          version: ${{ job.workflow_ref }}
          repository: ${{ inputs.suite || job.workflow_repository }}
          campaign: ${{ inputs.campaign }}
          image: ${{ needs.prepare.outputs.commit && format('elastickv:{0}', needs.prepare.outputs.commit) || inputs.image }}
          binary: ${{ inputs.binary }}
          project: ${{ inputs.project }}
          instrument: ${{ inputs.instrument }}
          diff: ${{ inputs.diff }}
          commit: ${{ needs.prepare.outputs.commit || inputs.commit }}
          known-issues: ${{ inputs.known-issues }}
          accept-known: ${{ inputs.accept-known }}
          against: ${{ inputs.against || needs.prepare.outputs.base || steps.base.outputs.folder }}
          against-commit: >-
            ${{ steps.base.outputs.commit || steps.last-good.outputs.commit
            || inputs.instrument && inputs.against == 'self' && github.sha || '' }}
          last-good: ${{ steps.last-good.outputs.build || inputs.last-good != 'auto' && inputs.last-good || '' }}
          baseline: ${{ inputs.baseline || steps.previous.outputs.cache-matched-key && 'jepsen-previous' || '' }}
          drop-known: ${{ inputs.drop-known }}
          upgrade-from: ${{ inputs.upgrade-from }}
          node-args: ${{ inputs.node-args }}
          node-env: ${{ inputs.node-env }}
          no-encryption: ${{ inputs.no-encryption }}
          groups: ${{ inputs.groups }}
          admin-binary: ${{ inputs.admin-binary }}
          kek-service: ${{ inputs.kek-service }}
          cost-budgets: ${{ inputs.cost-budgets }}
          allow-skip: ${{ inputs.allow-skip }}
          require-promises: ${{ inputs.require-promises }}
          budget: ${{ inputs.budget }}
          shard: ${{ matrix.shard }}/${{ inputs.shards }}
          separate: ${{ inputs.separate }}
          fail-fast: ${{ inputs.fail-fast }}
          jobs: ${{ inputs.jobs || '' }}
          # The default seed is the date, which would differ between shards that start around midnight.
          seed: ${{ inputs.campaign == 'nightly' && format('{0}000', github.run_number) || '' }}
          archive: ${{ secrets.archive }}
          registry: ${{ inputs.registry }}
          registry-username: ${{ inputs.registry-username }}
          registry-password: ${{ secrets.registry-password }}
          artifact: ${{ inputs.name }}-shard-${{ matrix.shard }}
          fail-on-verdict: false
  # This also runs if a shard failed: a missing shard makes the verdict unknown.
  verdict:
    needs: [prepare, shard]
    if: ${{ !cancelled() && needs.prepare.result == 'success' }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    outputs:
      verdict: ${{ steps.merge.outputs.verdict }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check out the suite at this workflow's own commit
        uses: actions/checkout@v7
        with:
          repository: ${{ inputs.suite || job.workflow_repository }}
          ref: ${{ job.workflow_sha }}
          token: ${{ secrets.suite-token || github.token }}
          path: .elastickv-jepsen
          persist-credentials: false
      - if: inputs.artifact && inputs.baseline
        uses: actions/download-artifact@v7
        with:
          name: ${{ inputs.artifact }}
      - id: previous
        name: Restore the previous result
        uses: actions/cache/restore@v6
        with:
          path: jepsen-previous
          key: ${{ inputs.name }}-result-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: ${{ inputs.name }}-result-
      - id: merge
        name: Merge the shards
        uses: ./.elastickv-jepsen
        with:
          checksum: ${{ inputs.checksum }}
          version: ${{ job.workflow_ref }}
          repository: ${{ inputs.suite || job.workflow_repository }}
          merge: ${{ inputs.name }}-shard-*
          baseline: ${{ inputs.baseline || steps.previous.outputs.cache-matched-key && 'jepsen-previous' || '' }}
          artifact: ${{ inputs.name }}-verdict
      - if: ${{ !cancelled() && inputs.last-good == 'auto' && hashFiles('jepsen-merged/verdict.json') }}
        name: Keep the last commit that passed
        env:
          OUTCOME: ${{ steps.merge.outcome }}
        run: .elastickv-jepsen/.github/action/last-good keep
      - id: keep
        if: ${{ !cancelled() && hashFiles('jepsen-merged/verdict.json') }}
        name: Keep this result as the next baseline
        run: rm -rf jepsen-previous && mv jepsen-merged jepsen-previous
      - if: ${{ !cancelled() && steps.keep.outcome == 'success' }}
        uses: actions/cache/save@v6
        with:
          path: jepsen-previous
          key: ${{ steps.previous.outputs.cache-primary-key }}
