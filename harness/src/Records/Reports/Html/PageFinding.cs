using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>A finding as serialized for the HTML report.</summary>
internal sealed record PageFinding
{
    /// <summary>The maximum number of findings shown per checker. <c>verdict.json</c> has them all.</summary>
    public const int MostPerChecker = 1000;

    public required string Checker { get; init; }

    public required string Kind { get; init; }

    public required string Message { get; init; }

    /// <summary>A plainer sentence than the message, if there is one.</summary>
    public string? Proof { get; init; }

    public required bool Doubt { get; init; }

    /// <summary>Whether known issues account for the finding.</summary>
    public bool Known => Issues.Count > 0;

    /// <summary>The id of that issue, or of each that has such findings.</summary>
    public IReadOnlyList<string> Issues { get; init; } = [];

    public string? Key { get; init; }

    public string? Node { get; init; }

    public string? Capture { get; init; }

    public string? File { get; init; }

    public long? Offset { get; init; }

    /// <summary>Seconds since the start of the run, if its checker gave a time.</summary>
    public double? At { get; init; }

    /// <summary>The indexes, in the report's operation list, of the supporting operations.</summary>
    public required IReadOnlyList<int> Calls { get; init; }

    /// <summary>The wrong request, if the checker named one.</summary>
    public OperationQuote? Wrong { get; init; }

    /// <summary>The bytes around the finding's disk offset.</summary>
    public DiskExcerpt? Bytes { get; init; }

    public static PageFinding Of(string checker, Finding finding, ReportedCalls calls, DiskExcerpts places)
    {
        List<int> cited = [.. finding.Operations.Select(calls.PlaceOf).OfType<int>().Distinct()];
        return new()
        {
            Checker = checker,
            Kind = finding.Kind,
            Message = finding.Message,
            Doubt = finding.IsDoubt,
            Key = finding.Key,
            Node = finding.Node,
            Capture = finding.Capture,
            File = finding.File,
            Offset = finding.Offset,
            At = finding.Time is { } time ? PageContent.Seconds(time) : null,
            Calls = cited,
            Wrong = finding.Wrong is { } wrong && calls.PlaceOf(wrong.Operation) is { } place
                && OperationQuote.Create(calls[place].Value, wrong) is { } quote
                    ? quote with { Call = place }
                    : null,
            Bytes = places.Around(finding),
        };
    }
}
