using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>The project file that the <c>init</c> command writes.</summary>
internal static class ProjectTemplates
{
    public const string FormatsFile = FormatSection.FileName;

    private const string ApprovedChanges = "jepsen-approved-changes";

    /// <summary>Checks whether a value is a list that a new project file names, and that need not exist.</summary>
    public static bool IsOwnList(ProjectKey key, string value) =>
        (key.Name, value) is ("known-issues", KnownIssueFile.Name) or ("formats", FormatsFile);

    /// <param name="node">The key and the value that name the build, as JSON.</param>
    /// <param name="habits">How the checkout builds its release.</param>
    public static string FormatProject(string node, BuildHabits habits) => $$"""
        // The options of elastickv-jepsen for this repository. Paths are relative to this file.
        {
          // The build to test. The gate also tests the admin tool; the default is the one beside the binary.
          {{node}},
          // "admin-binary": "elastickv-admin",

          // How `instrument`, and so CI, builds it: the command that stands for `go build`, and NAME=VALUE for Go.
          "build-command": {{JsonSerializer.Serialize(habits.Command)}},
          "go-env": {{FormatList(habits.Variables)}},

          // CI tests a pull request only if it changes these Git pathspecs, this file or a path that this file names.
          "pull-request-paths": {{FormatList(RepositoryPaths.Watched)}},

          // The bugs that ship with the suite, and your own list, which `known-issue --add-to` creates.
          // Only other bugs fail a run.
          "known-issues": ["{{KnownIssueFile.Shipped}}", "{{KnownIssueFile.Name}}"],
          "accept-known": true,

          // New log entries, rows, files, flags and calls of your build. `formats --add-to` creates this list.
          "formats": "{{FormatsFile}}",

          // A pull request fails if it changes an answer, unless `approve` has written it to this folder.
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

    private static string FormatList(IEnumerable<string> values) =>
        $"[{string.Join(", ", values.Select(value => JsonSerializer.Serialize(value)))}]";
}
