using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Runs.Rollouts;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>
/// The <c>--formats</c> option: a file that describes a build's new log entries, rows, files, flags and calls.
/// </summary>
internal static class FormatsOption
{
    public const string Name = "--formats";

    private static readonly string[] Commands =
        ["rollout", "scenario", "campaign", "repro", "shrink", "judge", "known-issue", "formats", "audit"];

    public static void Install(RootCommand root)
    {
        foreach (var command in root.Subcommands.Where(one => Commands.Contains(one.Name)))
        {
            command.Add(new Option<string?>(Name)
            {
                Description = "A file that describes your build's new log entries, rows, files, flags and calls.",
                HelpName = "file",
            });
        }
    }

    /// <summary>
    /// Returns the format inventory from <c>--formats</c> or from the replayed run; null for the shipped one.
    /// </summary>
    public static Inventory? Read(ParseResult parsed) => Find(parsed, Name) is { } path ? Read(path)
        : Find(parsed, "--plan") is [_, ..] plan && Path.GetFileName(plan) == "plan.json"
            ? RunFormats.Choose(Path.GetDirectoryName(plan)!)
            : null;

    /// <exception cref="MalformedInputException">It cannot be read, or has a bad line.</exception>
    public static Inventory Read(string path)
    {
        var inventory = InventoryFile.Read(path);
        var wrong = inventory.Additions.FirstOrDefault(line => line.Topic == Topic.Refusal
            && line.Like != RolloutDriver.NeedsOneGroup && !Probes.All.Any(probe => probe.Reason == line.Like));
        return wrong is null ? inventory : throw new MalformedInputException(
            path, wrong.Place!.Value.Number, $"no probe expects the reason \"{wrong.Like}\": copy it from the finding");
    }

    private static string? Find(ParseResult parsed, string name) =>
        parsed.Action == parsed.CommandResult.Command.Action
        && parsed.CommandResult.Command.Options.FirstOrDefault(one => one.Name == name) is { } option
        && parsed.GetResult(option) is { Tokens: [.., var last] }
            ? last.Value
            : null;
}
