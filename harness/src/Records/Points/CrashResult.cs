using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Records.Points;

/// <summary>The result of crashing a node at one instrumentation point.</summary>
/// <param name="Trigger">What was done to reach the point; null if nothing reaches it.</param>
/// <param name="Detail">The causes if it is broken, why it was not reached, or what a survivor left.</param>
internal sealed record CrashResult(
    PointSite Point, CrashMode Mode, CrashStatus Status, string? Trigger = null, string? Detail = null)
{
    /// <summary>The id of the last run that attempted this crash.</summary>
    public string? Run { get; init; }

    public string DescribeMode() => Mode switch
    {
        CrashMode.Kill => "kill",
        CrashMode.PowerLoss => "power loss",
        _ => "second kill",
    };

    public string DescribeStatus() => Status switch
    {
        CrashStatus.Survived => Detail is null ? "survived" : $"survived ({Detail})",
        CrashStatus.Broken => $"broken in {Run}: {Detail}",
        _ => $"not tested ({Detail})",
    };
}
