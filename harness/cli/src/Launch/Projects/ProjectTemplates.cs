using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>The files that the <c>init</c> command writes.</summary>
internal static class ProjectTemplates
{
    public const string FormatsFile = "jepsen-formats.json";

    private const string ApprovedChanges = "jepsen-approved-changes.txt";

    /// <summary>The files that a new project file names.</summary>
    public static IEnumerable<(string Path, string Text)> Companions =>
    [
        (KnownIssueFile.Name, "[\n]\n"),
        (FormatsFile, "[\n]\n"),
        (ApprovedChanges, "# Intended changes, one on each line. elastickv-jepsen approve writes them.\n"),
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

          // If true, a single new violation of consistency that two repeats do not show may pass as a warning.
          "accept-rare": false,
          // Known bugs that you have fixed. Campaigns fail if one comes back. `known-issue --fixed ID` adds one.
          "drop-known": [],

          // New log entries, rows, files, flags and calls of your build. A run prints the lines to add.
          "formats": "{{FormatsFile}}",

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
}
