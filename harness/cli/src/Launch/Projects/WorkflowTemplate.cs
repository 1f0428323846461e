using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>The GitHub workflows that <c>init</c> writes, one for each job, and the steps of an audit.</summary>
internal sealed class WorkflowTemplate(SuiteSource suite)
{
    public const string Folder = ".github/workflows";
    public const string Nightly = "nightly", PullRequest = "pull-request", Gate = "gate";

    /// <summary>The one status check that sums up the jobs of a change.</summary>
    public const string Check = "elastickv-jepsen";

    public static ImmutableArray<string> Names { get; } = [Nightly, PullRequest, Gate];

    /// <summary>The steps to add to elastickv's own encrypted job.</summary>
    public string AuditSteps => $"""
        # Once encryption is on:
        {Install}
        - run: elastickv-jepsen populate {RepositoryPaths.JobRedis} --canaries /tmp/canaries.jsonl
        # Once the nodes were told to stop:
        - run: |
            timeout 120 xargs -I@ tail --pid=@ -f /dev/null <{RepositoryPaths.JobProcesses}
            elastickv-jepsen audit {RepositoryPaths.JobFolder} --kek {RepositoryPaths.JobKek} \
              --canaries /tmp/canaries.jsonl
        """;

    private string Pin => suite.Checksum is { } line ? $"\nchecksum: {line}" : "";

    private string Install => $"""
        - uses: {suite.Repository}@{suite.Revision}
          with:
            install-only: true{Indent(Pin, 4)}
        """;

    private string NightlyJobs => $"""
        # About 30 runner minutes, with the builds.
        nightly:
          {Call(Nightly)}
            shards: 1
            budget: 20m
            # A bug that the last commit that passed has too is only a warning.
            last-good: auto
        """;

    private string GateJobs => $"""
        # About 55 runner minutes.
        gate:
          {Call(Gate)}
        """;

    /// <summary>
    /// A filter of paths would leave a required check pending, so a job looks at the files instead. GitHub lets a
    /// skipped job pass, so the check also runs after a failed or cancelled one.
    /// </summary>
    private string PullRequestJobs => $$$"""
        # Only a change of pull-request-paths is tested. The main branch always is, to store the results of a base.
        changes:
          runs-on: ubuntu-latest
          outputs:
            code: ${{ steps.diff.outputs.code }}
          steps:
            - uses: actions/checkout@v7
              with:
                fetch-depth: 0
                persist-credentials: false
            {{{Indent(Install, 4)}}}
            - id: diff
              env:
                BASE: ${{ github.event.merge_group.base_sha || 'HEAD^' }}
              run: |
                files=all
                [ "$GITHUB_EVENT_NAME" = push ] || files=$(elastickv-jepsen affected "$BASE")
                echo "Files to test: ${files:-none}"
                if [ -n "$files" ]; then echo code=true; else echo code=false; fi >>"$GITHUB_OUTPUT"
        # About 30 runner minutes, in five jobs.
        pull-request:
          needs: changes
          if: needs.changes.outputs.code == 'true'
          {{{Call("campaign")}}}
            # One shard each for runs, answers and cost.
            shards: 3
            separate: true
            against: ${{ github.event_name == 'push' && 'self' || '' }}
            diff: ${{ github.event_name == 'pull_request' && 'HEAD^' || github.event.merge_group.base_sha || '' }}
            # A change of code that no run executes is reported, but passes.
            allow-skip: change
        # This check reports for every change, so it can be required. It passes if there was nothing to test.
        check:
          name: {{{Check}}}
          needs: [changes, pull-request]
          if: always()
          runs-on: ubuntu-latest
          steps:
            - env:
                CODE: ${{ needs.changes.outputs.code }}
                RESULTS: ${{ join(needs.*.result, ' ') }}
              run: |
                echo "Watched paths have changed: $CODE. The jobs ended with: $RESULTS."
                [ "$CODE" = false ] || [ "$RESULTS" = "success success" ]
        """;

    public static string PathOf(string job) => $"{Folder}/elastickv-jepsen-{job}.yml";

    public string Format(string job)
    {
        var (triggers, jobs) = job switch
        {
            Nightly => ("schedule:\n  - cron: \"0 2 * * *\"\nworkflow_dispatch:", NightlyJobs),
            PullRequest => ("pull_request:\nmerge_group:\npush:\n  branches: [main]", PullRequestJobs),
            _ => ("workflow_dispatch:", GateJobs),
        };
        const string Concurrency = """

            # A push to a pull request cancels the jobs of the push before it.
            concurrency:
              group: elastickv-jepsen-${{ github.event.pull_request.number || github.run_id }}
              cancel-in-progress: true
            """;
        return $"""
            # The options of these tests, and of the build, are in jepsen.json.
            name: elastickv-jepsen {job}
            on:
              {Indent(triggers, 2)}
            permissions:
              contents: read{(job == PullRequest ? Concurrency : "")}
            jobs:
              {Indent(jobs, 2)}

            """;
    }

    /// <summary>Indents every line but the first, which the template places.</summary>
    private static string Indent(string lines, int spaces) => lines.ReplaceLineEndings($"\n{new string(' ', spaces)}");

    private string Call(string workflow) => $$$"""
        uses: {{{suite.Repository}}}/.github/workflows/{{{workflow}}}.yml@{{{suite.Revision}}}
          with:{{{Indent(Pin, 4)}}}
            instrument: .
            commit: ${{ github.sha }}
        """;
}
