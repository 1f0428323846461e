using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

internal sealed record FindingGroup(string Kind, ImmutableArray<Finding> Findings)
{
    public string? Meaning => KindCatalogue.Of(Kind).Meaning;

    public IEnumerable<string> Nodes => Findings.Select(finding => finding.Node).OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal);

    /// <summary>Groups findings by kind, most severe first, and removes duplicates.</summary>
    public static ImmutableArray<FindingGroup> Of(IEnumerable<Finding> findings) =>
    [
        .. findings.DistinctBy(finding => (finding.Kind, finding.Message, finding.File, finding.Offset))
            .GroupBy(finding => finding.Kind, StringComparer.Ordinal)
            .OrderBy(kind => KindCatalogue.Rank(kind.Key))
            .Select(kind => new FindingGroup(kind.Key, [.. kind])),
    ];
}
