using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Builds the sections on a comparison: the differences that pass, and what was compared.</summary>
internal static class TwinSections
{
    public static IEnumerable<ReportSection> List(
        TwinReport twins, IEnumerable<ReportItem> passing, string title, string? lead)
    {
        var id = title.ToLowerInvariant();
        yield return new(id, title, [.. passing]) { Lead = lead };
        var scope = twins.Protocols.Select(protocol => new ReportItem("compared", protocol.Describe()))
            .Concat(twins.NotCompared.Select(what => new ReportItem("not compared", what)))
            .Concat(twins.Notes.Select(note => new ReportItem("note", note)));
        yield return new($"{id}-compared", $"{title}: what was compared", [.. scope]) { IsFolded = true };
    }
}
