using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Builds the report sections on the differential test of two clusters' responses.</summary>
internal static class TwinSections
{
    public static IEnumerable<ReportSection> List(TwinReport twins, string title = "Answers")
    {
        var id = title.ToLowerInvariant();
        yield return new(id, title, [.. twins.Differences.SelectMany(one => Describe(twins, one))])
        {
            Lead = $"Two clusters got the same requests, of seed {twins.Seed}: {twins.Describe()}.",
        };
        var scope = twins.Protocols.Select(protocol => new ReportItem("compared", protocol.Describe()))
            .Concat(twins.NotCompared.Select(what => new ReportItem("not compared", what)))
            .Concat(twins.Notes.Select(note => new ReportItem("note", note)));
        yield return new($"{id}-compared", "What was compared", [.. scope]) { IsFolded = true };
    }

    private static IEnumerable<ReportItem> Describe(TwinReport twins, TwinDifference difference)
    {
        yield return new(twins.Label(difference), difference.Cause, twins.Fails(difference) ? Tone.Bad : Tone.Warning)
        {
            Meaning = difference switch
            {
                { Wrong: { } reason } => $"This is wrong, because {reason}",
                { ConfirmedBy: { } referee } => $"The {twins.Candidate} node agrees with {referee}.",
                _ => null,
            },
            Notes =
            [
                $"{twins.Baseline}: {difference.Baseline}", $"{twins.Candidate}: {difference.Candidate}",
                .. difference.Evidence,
            ],
        };
        foreach (var (at, request) in difference.Requests.Index())
            yield return new("request", $"{at + 1}") { Command = TwinDifference.Shorten(request) };
        if (difference.ReproductionFile is { } file)
            yield return new("test", $"repro runs the file {Path.GetFileName(file)}, beside {TwinReport.TextFileName}");
        if (twins.FindRemedy(difference) is var (advice, text))
            yield return new("to accept", advice) { Command = text };
    }
}
