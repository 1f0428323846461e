namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A node's reaction to a situation that the suite provoked in order to test one promise.</summary>
/// <param name="Result">What the node did.</param>
/// <param name="Answer">Its error or reply, or why there is none.</param>
[EventType("probe-answered")]
public sealed record ProbeAnswered(ProbeResult Result, string Answer) : EventData
{
    /// <summary>The name of the probe.</summary>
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
