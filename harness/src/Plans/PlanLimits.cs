using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Features;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>Validates the ranges of a run's settings. The upper bounds reflect one machine's capacity.</summary>
internal static class PlanLimits
{
    private const int MaxNodes = 9;
    private const int MaxSeconds = 86_400;
    private const int MaxRate = 100_000;
    private const int MaxConcurrency = 1_000;
    private const int MaxSnapshotCount = 1_000_000;
    private const int MaxValueSize = 1 << 20;

    /// <summary>The maximum number of disk captures, each of which may be as large as a node's disk.</summary>
    private const int MaxCaptures = 50;

    /// <exception cref="PlanException">A setting is out of its range.</exception>
    public static void Check(PlanSettings settings)
    {
        Check("number of nodes", settings.Nodes, 1, MaxNodes);
        Check("time limit in seconds", (long)settings.TimeLimit.TotalSeconds, 1, MaxSeconds);
        Check("rate", settings.Rate, 1, MaxRate);
        Check("concurrency", settings.Concurrency, 1, MaxConcurrency);
        Check("number of captures", settings.Captures, 0, MaxCaptures);
        Check("value size", settings.ValueSize, 0, MaxValueSize);
        Check("snapshot count", settings.SnapshotCount, 1, MaxSnapshotCount);
        Check("number of Raft groups", settings.GroupCount, 1, ShardLayout.MaxGroups);
        if (settings is { Unencrypted: true, KekService: not null })
            throw new PlanException("a key service needs encryption: leave out --kek-service or --no-encryption.");
        CheckNodeSettings(settings.NodeArgs, settings.NodeEnv);
        CheckFeatures(settings.Features);
        foreach (var row in settings.NodeSettings)
            (row ?? throw new PlanException("an entry of node-settings is null; remove it.")).Validate();
        if (settings.Races.Any(file => file is null))
            throw new PlanException("an entry of races is null; remove it.");
        foreach (var avoidance in settings.Avoid)
            AvoidanceValidator.CheckFields(avoidance ?? throw new PlanException("an entry of avoid is null; remove it."));
    }

    /// <summary>Rejects arguments and variables that cannot be passed to a process.</summary>
    internal static void CheckNodeSettings(ImmutableArray<string> arguments, IReadOnlyDictionary<string, string> variables)
    {
        if (arguments.Any(argument => argument is null || argument.Contains('\0', StringComparison.Ordinal)))
            throw new PlanException("a node argument is null or contains a NUL character; use plain text.");
        foreach (var (name, value) in variables)
        {
            if (name.Length == 0 || name.AsSpan().ContainsAny('=', '\0'))
                throw new PlanException(
                    "a node environment variable's name is empty or contains '=' or NUL; use NAME=VALUE.");
            if (value is null || value.Contains('\0', StringComparison.Ordinal))
                throw new PlanException(
                    $"the node environment variable {name} is null or contains a NUL character; use plain text.");
        }
    }

    /// <exception cref="PlanException">A text is no declaration.</exception>
    public static ImmutableArray<string> CheckFeatures(ImmutableArray<string> texts)
    {
        try
        {
            return [.. FeatureSet.Parse([.. texts.Select(text => text ?? "")]).Declared.Select(one => $"{one}")];
        }
        catch (FormatException mistake)
        {
            throw new PlanException($"--{FeatureSet.Key}: {mistake.Message}", mistake);
        }
    }

    private static void Check(string name, long value, long least, long most)
    {
        if (value < least || value > most)
            throw new PlanException($"the {name} is {value}; it must be from {least} to {most}.");
    }
}
