namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node's response to a probe, which provokes a situation to test one design guarantee.</summary>
/// <param name="Answer">Its error or reply, or why there is none.</param>
[EventType("probe-answered")]
internal sealed record ProbeAnswered(ProbeResult Result, string Answer) : EventData
{
    public string Probe { get; init; } = "";

    /// <summary>The right answer, if the probe must succeed with a particular one.</summary>
    public string? Expected { get; init; }

    /// <summary>The exit code of a refused start.</summary>
    public int? ExitCode { get; init; }

    public override string Describe() => Result switch
    {
        ProbeResult.Accepted => $"{Probe}: {Answer}",
        ProbeResult.Refused => $"{Probe}: refused: {Answer}",
        ProbeResult.Unsupported => $"{Probe}: unsupported: {Answer}",
        _ => $"{Probe}: inconclusive: {Answer}",
    };
}
