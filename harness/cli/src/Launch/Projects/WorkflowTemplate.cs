using System.Collections.Immutable;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>The GitHub workflow that <c>init</c> writes, with any choice of its jobs.</summary>
internal static class WorkflowTemplate
{
    public const string Path = ".github/workflows/elastickv-jepsen.yml";
    public const string DefaultJobs = "fixed,pull-request,nightly,gate";

    /// <summary>The one status check that sums up the jobs of a change.</summary>
    public const string Check = "elastickv-jepsen";

    private const string OnChange =
        """contains(fromJSON('["pull_request", "merge_group", "push"]'), github.event_name)""";
    private const string OnCode = "needs: changes\nif: needs.changes.outputs.code == 'true'";

    private const string ChangeTriggers = """
        pull_request:
        merge_group:
        push:
          branches: [main]
        """;

    /// <summary>A filter of paths would leave a required check pending, so a job looks at the files instead.</summary>
    private const string Changes = $$$"""
        # A change of Markdown files alone is not tested. The main branch always is, to store the results of a base.
        changes:
          if: {{{OnChange}}}
          runs-on: ubuntu-latest
          outputs:
            code: ${{ steps.diff.outputs.code }}
          steps:
            - uses: actions/checkout@v7
              with:
                fetch-depth: 2
                persist-credentials: false
            - id: diff
              env:
                BASE: ${{ github.event.merge_group.base_sha || 'HEAD^' }}
              run: |
                if [ "$GITHUB_EVENT_NAME" != push ] && git diff --quiet "$BASE" HEAD -- ':!*.md'; then
                  echo code=false
                else
                  echo code=true
                fi >>"$GITHUB_OUTPUT"
        """;

    private static readonly Job[] Jobs =
    [
        new("fixed", "about 5 for each push, to test the fixed bugs", ChangeTriggers, (suite, revision) => $"""
            {OnCode}
            runs-on: ubuntu-latest
            steps:
              - uses: actions/checkout@v7
                with:
                  persist-credentials: false
              - uses: actions/setup-go@v7
                with:
                  go-version-file: go.mod
              - uses: {suite}@{revision}
                with:
                  instrument: .
                  fixed-bugs: true
            """),
        new("pull-request", "about 30 for each push, in five jobs", ChangeTriggers, (suite, revision) => $$$"""
            {{{OnCode}}}
            {{{Call(suite, "campaign", revision)}}}
              # Runs, answers and cost. On the main branch they store the results that pull requests need.
              shards: 3
              separate: true
              against: ${{ github.event_name == 'push' && 'self' || '' }}
              diff: ${{ github.event_name == 'pull_request' && 'HEAD^' || github.event.merge_group.base_sha || '' }}
              # A change of code that no run executes is reported, but passes.
              allow-skip: change
            """),
        new("nightly", "about 45 every night", "schedule:\n  - cron: \"0 2 * * *\"", (suite, revision) => $"""
            if: github.event_name == 'schedule' || inputs.campaign == 'nightly'
            {Call(suite, "nightly", revision)}
              shards: 1
              budget: 30m
              # A bug that the last commit that passed has too is only a warning.
              last-good: auto
            """),
        new("gate", "about 55 when you start it", Triggers: null, (suite, revision) => $"""
            if: inputs.campaign == 'gate'
            {Call(suite, "gate", revision)}
            """),
    ];

    public static ImmutableArray<string> Names => [.. Jobs.Select(job => job.Name)];

    public static IEnumerable<string> ListCosts(ImmutableArray<string> names) =>
        Choose(names).Select(job => $"runner minutes of {job.Name}: {job.Minutes}");

    public static bool HasCheck(ImmutableArray<string> names) =>
        Choose(names).Exists(job => job.Triggers == ChangeTriggers);

    public static string Format(string suite, string revision, ImmutableArray<string> names)
    {
        var jobs = Choose(names);
        var triggers = jobs.Select(job => job.Triggers).OfType<string>().Distinct(StringComparer.Ordinal).ToList();
        if (jobs.FindAll(job => job.Triggers != ChangeTriggers) is [.., var last] manual)
        {
            triggers.Add($"""
                workflow_dispatch:
                  inputs:
                    campaign:
                      description: The campaign to run
                      type: choice
                      options: [{string.Join(", ", manual.Select(job => job.Name))}]
                      default: {last.Name}
                """);
        }

        var bodies = jobs.Select(
            job => $"# Runner minutes: {job.Minutes}.\n{job.Name}:\n{Indent([job.Format(suite, revision)])}");
        if (HasCheck(names))
            bodies = [Changes, .. bodies, FormatCheck(jobs.FindAll(job => job.Triggers == ChangeTriggers))];
        return $$$"""
            # The options of these tests are in jepsen.json.
            name: elastickv-jepsen
            on:
            {{{Indent(triggers)}}}
            permissions:
              contents: read
            # A push to a pull request cancels the jobs of the push before it.
            concurrency:
              group: elastickv-jepsen-${{ github.event.pull_request.number || github.run_id }}
              cancel-in-progress: true
            jobs:
            {{{Indent(bodies)}}}

            """;
    }

    private static List<Job> Choose(ImmutableArray<string> names) => [.. Jobs.Where(job => names.Contains(job.Name))];

    /// <summary>GitHub lets a skipped job pass, so this one also runs after a failed or cancelled one.</summary>
    private static string FormatCheck(List<Job> jobs) => $$$"""
        # Require this check. It passes if every job above has, or if there was nothing to test.
        check:
          name: {{{Check}}}
          needs: [changes, {{{string.Join(", ", jobs.Select(job => job.Name))}}}]
          if: always() && {{{OnChange}}}
          runs-on: ubuntu-latest
          steps:
            - env:
                CODE: ${{ needs.changes.outputs.code }}
                RESULTS: ${{ join(needs.*.result, ' ') }}
              run: |
                echo "Code has changed: $CODE. The jobs ended with: $RESULTS."
                [ "$CODE" = false ] || [ "$RESULTS" = "success{{{string.Concat(jobs.Select(_ => " success"))}}}" ]
        """;

    private static string Call(string suite, string workflow, string revision) => $$$"""
        uses: {{{suite}}}/.github/workflows/{{{workflow}}}.yml@{{{revision}}}
        with:
          instrument: .
          commit: ${{ github.sha }}
        """;

    private static string Indent(IEnumerable<string> blocks) =>
        $"  {string.Join('\n', blocks).ReplaceLineEndings("\n  ")}";

    private sealed record Job(string Name, string Minutes, string? Triggers, Func<string, string, string> Format);
}
