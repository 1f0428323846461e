using System.CommandLine;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Help;

/// <summary>The first page of help: one short line for each command, the everyday ones first, then examples.</summary>
internal static class RootHelp
{
    public static readonly string[] Examples =
    [
        "init",
        "rollout",
        "campaign pull-request --against ./elastickv-base",
        "campaign gate",
        "repro U-05",
        "explain > bug.md",
    ];

    /// <summary>The commands that <c>--help</c> lists, by job.</summary>
    private static readonly (string Title, (string Name, string Line)[] Commands)[] Everyday =
    [
        ("Set up",
        [
            ("init", "Write jepsen.json, so that other commands need no options"),
            ("doctor", "Check that this machine can run a cluster"),
        ]),
        ("Audit your own cluster",
        [
            ("populate", "Write known values through a Redis port"),
            ("audit", "Check encryption at rest on the stopped nodes' disks"),
        ]),
        ("Test a build",
        [
            ("rollout", "Run the encryption rollout under load and random faults"),
            ("campaign", "Run many tests for one verdict: pull-request, nightly or gate"),
            ("repro", "Show a known bug, or prove that it is fixed"),
        ]),
        ("Understand a failure",
        [
            ("explain", "Print a bug report for a run, campaign or known issue"),
            ("shrink", "Find the smallest plan that shows a bug"),
            ("judge", "Check a stored run again"),
        ]),
        ("Accept a finding",
        [
            ("approve", "Accept the intended changes that a comparison has found"),
            ("known-issue", "Add a bug to your list of known issues"),
        ]),
    ];

    private static readonly (string Title, (string Name, string Line)[] Commands)[] Others =
    [
        ("Run one kind of test",
        [
            ("scenario", "Run one fixed sequence of faults, built in or from a file"),
            ("twins", "Compare the answers of encrypted and clear, or of two builds"),
            ("instrument", "Build a Go node that can be killed or delayed at any line"),
        ]),
        ("Look at many results",
        [
            ("serve", "Browse the stored runs"),
            ("merge", "Combine the shards of a campaign"),
            ("coverage", "List the code that no run executed"),
            ("trends", "Show causes, flaky scenarios and speed over time"),
        ]),
        ("Check files without a cluster",
        [
            ("check", "Check a recorded history against a model"),
            ("affected", "List the changed files that need a pull request's tests"),
            ("canary", "Tell which operation wrote a value"),
        ]),
        ("List what there is",
        [
            ("scenarios", "List the scenarios, or export one as a file"),
            ("faults", "List the faults"),
            ("workloads", "List the workloads"),
            ("defects", "List the bugs that can be planted in the reference node"),
        ]),
        ("Maintain the store and the suite",
        [
            ("clean", "Remove the processes and containers of killed runs"),
            ("formats", "Describe the new formats of your build"),
            ("prune", "Remove old runs"),
            ("compact", "Compress the disks of stored runs"),
            ("archive", "Add runs to the database that trends reads"),
            ("sensitivity", "Measure how reliably planted bugs are found"),
            ("bench", "Run a benchmark"),
            ("completion", "Print the script for tab completion in bash"),
            ("docs", "Write the generated pages and schemas of the manual"),
        ]),
    ];

    public static (string Title, (string Name, string Line)[] Commands)[] Groups => [.. Everyday, .. Others];

    public static bool IsEveryday(string name) =>
        Everyday.SelectMany(group => group.Commands).Any(command => command.Name == name);

    public static IEnumerable<string> Format(Command root, bool showsAll) =>
    [
        root.Description ?? "",
        "",
        $"Usage: {Executable.Name} COMMAND [options] | COMMAND --help | --version",
        .. (showsAll ? Groups : Everyday).SelectMany(group => group.Commands
            .Select((command, place) =>
                $"{(place == 0 ? $"\n{group.Title}:\n" : "")}  {command.Name,-13}{command.Line}")),
        "",
        .. showsAll ? [] : (string[])[$"{EverydayHelp.AllOption} lists all {root.Subcommands.Count} commands."],
        "Exit codes: 0 valid, 1 invalid, 2 unknown, 254 bad input, 255 the suite failed.",
        "",
        "Examples:",
        .. Examples.Select(example => $"  {Executable.Name} {example}"),
    ];
}
