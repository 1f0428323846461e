using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Names;

namespace Elastickv.Jepsen.Workloads;

/// <summary>The names of pairs and of kinds of names, which known issues avoid.</summary>
internal static class CollisionNames
{
    private static readonly Lazy<List<PairName>> Pairs = new(() => [.. WorkloadCatalogue.All.SelectMany(ListPairs)]);

    /// <summary>Says which pair or kind of name does not exist, and so avoids nothing; null if all do.</summary>
    public static string? FindUnknown(Avoidance? avoid)
    {
        var kinds = Awkward.Sets.SelectMany(set => set.Kinds).Distinct(StringComparer.Ordinal).ToList();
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
