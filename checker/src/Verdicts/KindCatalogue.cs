using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Finds kinds by name, as stored verdicts and users' checkers give them.</summary>
internal static class KindCatalogue
{
    public static readonly ImmutableArray<Type> Tables =
    [
        typeof(ExposureKinds), typeof(EnvelopeKinds), typeof(ReplicaKinds), typeof(KeyStateKinds),
        typeof(EvidenceKinds), typeof(HistoryKinds), typeof(RunKinds), typeof(ResourceKinds), typeof(CoverageKinds),
    ];

    public static readonly ImmutableArray<FindingKind> All = [.. Tables.SelectMany(Read<FindingKind>)];

    private static readonly Dictionary<string, FindingKind> ByName =
        All.ToDictionary(kind => kind.Name, StringComparer.Ordinal);

    /// <summary>A name that is not declared gets the defaults, by which nothing excuses it.</summary>
    public static FindingKind Of(string name) =>
        ByName.GetValueOrDefault(name) ?? ByName.GetValueOrDefault(WithoutOrder(name)) ?? new FindingKind(name);

    /// <summary>How bad a kind is in an audit: 0 is the worst, and kinds without a meaning come last.</summary>
    public static int Rank(string name) => Of(name) is { Meaning: not null } kind ? All.IndexOf(kind) : int.MaxValue;

    /// <summary>The values of a table's public fields, in the order of their declaration.</summary>
    public static IEnumerable<T> Read<T>(Type table) =>
        table.GetFields().OrderBy(entry => entry.MetadataToken).Select(entry => entry.GetValue(null)).OfType<T>();

    /// <summary>The name of an anomaly without the order that it takes to see it.</summary>
    private static string WithoutOrder(string name) =>
        name.Replace("-realtime", "", StringComparison.Ordinal).Replace("-process", "", StringComparison.Ordinal);
}
