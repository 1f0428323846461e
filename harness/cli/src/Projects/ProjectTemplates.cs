using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Projects;

/// <summary>The files that <c>init</c> writes.</summary>
internal static class ProjectTemplates
{
    public const string WorkflowPath = ".github/workflows/elastickv-jepsen.yml";
    private const string ApprovedChanges = "jepsen-approved-changes.txt";

    /// <summary>The files that a new project file names.</summary>
    public static IEnumerable<(string Path, string Text)> Companions =>
    [
        (KnownIssueFile.Name, "[\n]\n"),
        (FormatsOption.UsualFile, "[\n]\n"),
        (ApprovedChanges, "# Intended changes of answers, one on each line. A comparison prints the lines to add.\n"),
    ];

    /// <param name="node">The key and the value that name the build, as JSON.</param>
    public static string FormatProject(string node) => $$"""
        // The options of elastickv-jepsen for this repository. Paths are relative to this file.
        {
          // The build to test. The gate also tests the admin tool; the default is the one beside the binary.
          {{node}},
          // "admin-binary": "elastickv-admin",

          // The bugs that ship with the suite, and your own list. Only other bugs fail a run.
          "known-issues": ["{{KnownIssueFile.Shipped}}", "{{KnownIssueFile.Name}}"],
          "accept-known": true,
          // Known bugs that you have fixed. Campaigns fail if one comes back. `known-issue --fixed ID` adds one.
          "drop-known": [],

          // New log entries, rows, files, flags and calls of your build. A run prints the lines to add.
          "formats": "{{FormatsOption.UsualFile}}",

          // A pull request fails if it changes an answer, unless the change is approved.
          "same-answers": true,
          "approved-changes": "{{ApprovedChanges}}",
          // Your own tables of requests to compare, and of races.
          "requests": [],

          // Your own scenarios for the nightly and the gate, as files or folders, and the programs that they may start.
          "scenarios": [],
          "allow-program": [],

          // Optional settings for every node, such as "tso".
          "setting": [],

          // What the release gate may leave untested, and the promises that it must find kept.
          "allow-skip": [],
          "require-promises": [],

          // The folder of all runs. Git ignores it.
          "store": "jepsen-store"
        }

        """;

    public static string FormatWorkflow(string repository, string revision) => $$$"""
        # Tests pull requests, searches for bugs every night, and runs the release gate when started by hand.
        # The options are in jepsen.json.
        name: elastickv-jepsen
        on:
          pull_request:
            paths-ignore: ["**.md"]
          push:
            branches: [main]
          schedule:
            - cron: "0 2 * * *"
          workflow_dispatch:
        permissions:
          contents: read
        # A push to a pull request cancels the jobs of the push before it.
        concurrency:
          group: elastickv-jepsen-${{ github.event.pull_request.number || github.run_id }}
          cancel-in-progress: true
        jobs:
          # Runs, answers and cost are three jobs. On the main branch they store the results that pull requests need.
          pull-request:
            if: github.event_name == 'pull_request' || github.event_name == 'push'
            uses: {{{repository}}}/.github/workflows/campaign.yml@{{{revision}}}
            with:
              instrument: .
              commit: ${{ github.sha }}
              shards: 3
              separate: true
              against: ${{ github.event_name == 'push' && 'self' || '' }}
              diff: ${{ github.event_name == 'pull_request' && 'HEAD^' || '' }}
              # A change of code that no run executes is reported, but passes.
              allow-skip: change
          nightly:
            if: github.event_name == 'schedule'
            uses: {{{repository}}}/.github/workflows/nightly.yml@{{{revision}}}
            with:
              instrument: .
              commit: ${{ github.sha }}
          gate:
            if: github.event_name == 'workflow_dispatch'
            uses: {{{repository}}}/.github/workflows/gate.yml@{{{revision}}}
            with:
              instrument: .
              commit: ${{ github.sha }}

        """;
}
