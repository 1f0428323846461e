namespace Elastickv.Jepsen.Cli.Commands.Help;

/// <summary>The options that a command's <c>--help</c> lists; <c>--help-all</c> lists all.</summary>
internal static class EverydayHelp
{
    public const string AllOption = "--help-all";

    /// <summary>The common options by command. Any other command always lists all of its options.</summary>
    public static IReadOnlyDictionary<string, string[]> Options { get; } =
        new Dictionary<string, string[]>(StringComparer.Ordinal)
        {
            ["init"] = ["--node-binary", "--image", "--workflow", "--jobs", "--pin"],
            ["rollout"] =
                ["--node-binary", "--image", "--seed", "--time-limit", "--faults", "--workload", "--plan", "--against"],
            ["scenario"] = ["--node-binary", "--image", "--seed", "--repeat", "--against", "--dry-run"],
            ["campaign"] = ["--node-binary", "--image", "--against", "--budget", "--jobs", "--shard"],
            ["repro"] = ["--list", "--fixed", "--node-binary", "--image", "--against"],
            ["doctor"] = [],
            ["explain"] = [],
            ["shrink"] = ["--budget", "--cause", "--save-scenario"],
            ["known-issue"] = ["--add-to", "--fixed"],
            ["approve"] = ["--looser", "--rejected", "--approved-changes"],
            ["judge"] = ["--known-issues", "--accept-known", "--drop-known", "--verbose"],
        };
}
