using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Looks up finding kinds by the names that stored verdicts and custom checkers use.</summary>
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

    /// <summary>
    /// Returns the kind with the given name. An undeclared name gets default metadata, which allows no exemptions.
    /// </summary>
    public static FindingKind Of(string name) =>
        ByName.GetValueOrDefault(name) ?? ByName.GetValueOrDefault(StripOrderSuffix(name)) ?? new FindingKind(name);

    /// <summary>
    /// Returns a kind's severity rank in an audit: 0 is the worst, and kinds without an impact text come last.
    /// </summary>
    public static int Rank(string name) => Of(name) is { Meaning: not null } kind ? All.IndexOf(kind) : int.MaxValue;

    /// <summary>The values of a table's public fields, in the order of their declaration.</summary>
    public static IEnumerable<T> Read<T>(Type table) =>
        table.GetFields().OrderBy(entry => entry.MetadataToken).Select(entry => entry.GetValue(null)).OfType<T>();

    /// <summary>Removes the <c>-realtime</c> and <c>-process</c> suffixes from an anomaly name.</summary>
    private static string StripOrderSuffix(string name) =>
        name.Replace("-realtime", "", StringComparison.Ordinal).Replace("-process", "", StringComparison.Ordinal);
}
