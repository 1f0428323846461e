using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Features;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>Finds and runs the commands of the admin tool that work on the files of a stopped node.</summary>
/// <remarks>
/// A separate <c>elastickv-admin</c> is only given declared commands, since it takes an unknown one for the start of
/// its web server.
/// </remarks>
internal static class OfflineTools
{
    /// <summary>The commands of a node that is its own admin tool.</summary>
    private static readonly FeatureSet BuiltIn = FeatureSet.Parse(
        [
            "verify-backup encryption backup verify --dir={backup} "
                + $"--{Flags.SidecarPath}={{sidecar}} --{Flags.KekFile}={{kek}}",
        ]);

    /// <summary>Lists the tools that a build has. A declared command counts if its help names all its flags.</summary>
    public static async Task<List<Feature>> ListAsync(NodeAbilities build, CancellationToken stop)
    {
        var found = new List<Feature>();
        foreach (var feature in Feature.All.Where(one => one.IsTool))
        {
            if (await HasAsync(build, feature, stop))
                found.Add(feature);
        }

        return found;
    }

    public static async Task<bool> HasAsync(NodeAbilities build, Feature feature, CancellationToken stop)
    {
        var words = build.Features[feature].Words;
        if (words.IsEmpty)
            return feature == Feature.ResyncSidecar ? build.ResyncsSidecar : build.AdminTool?.IsSubcommand == true;
        if (build.AdminTool is not { } tool)
            return false;
        ImmutableArray<string> command = [.. words.TakeWhile(word => word is not ['-', ..] && !word.Contains('{'))];
        var help = (await tool.RunCommandAsync(command.Add("--help"), TimeProvider.System, stop)).Output;
        return words.Where(word => word is ['-', ..]).Select(flag => $"-{flag.TrimStart('-').Split('=')[0]}")
            .DefaultIfEmpty(string.Join(' ', command))
            .All(text => help.Contains(text, StringComparison.Ordinal));
    }

    /// <summary>Runs a declared command, or the built-in one that verifies a backup.</summary>
    /// <param name="values">The value of each of the feature's placeholders.</param>
    public static Task<CommandResult> RunAsync(
        NodeAbilities build, Feature feature, IReadOnlyDictionary<string, string> values, CancellationToken stop)
    {
        var words = build.Features[feature].Words is [_, ..] declared ? declared : BuiltIn[feature].Words;
        return build.AdminTool!.RunCommandAsync(
            [.. words.Select(word => Declaration.Placeholder.Replace(word, name => values[name.Groups["name"].Value]))],
            TimeProvider.System,
            stop);
    }
}
