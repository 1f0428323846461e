using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;

namespace Elastickv.Jepsen.Workloads;

/// <summary>Validates the names of request pairs and key-name kinds in a known issue's avoidance list.</summary>
internal static class CollisionNames
{
    private static readonly Lazy<List<PairName>> Pairs = new(() => [.. WorkloadCatalogue.All.SelectMany(ListPairs)]);

    /// <summary>Returns an error message for the first unknown request pair or key-name kind, or null.</summary>
    public static string? FindUnknown(Avoidance? avoid)
    {
        var kinds = EdgeCases.Sets.SelectMany(set => set.Kinds).Distinct(StringComparer.Ordinal).ToList();
        if (avoid?.Names.Except(kinds, StringComparer.Ordinal).ToList() is [var kind, ..])
            return $"the avoided names {kind} are unknown: use {string.Join(", ", kinds)}.";
        if (avoid?.Pairs.FirstOrDefault(text => !Pairs.Value.Exists(PairName.Parse(text).Matches)) is not { } pair)
            return null;
        var subjects = Pairs.Value.Select(name => name.Subject).Distinct(StringComparer.Ordinal);
        return $"no pair of requests matches \"{pair}\": check both names, and begin with none or one of "
            + $"{string.Join(", ", subjects)}.";
    }

    public static List<PairName> ListPairs(WorkloadKind kind)
    {
        using var codec = new CanaryCodec(0);
        var workload = kind.Create(new WorkloadTools(kind, new SeededRandom(0), codec));
        using var resources = workload as IDisposable;
        return [.. CollisionPair.ListAll(workload, [], []).Select(pair => pair.Name).Distinct()];
    }
}
