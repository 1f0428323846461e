namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Something that a step still waits for.</summary>
/// <param name="Fact">What is compared between builds. It has no times, epochs or log positions.</param>
/// <param name="Awaited">What has not happened, with its details.</param>
/// <param name="Found">The state that was found instead.</param>
internal sealed record PendingWait(string Fact, string Awaited, string? Found = null)
{
    public string Describe(TimeSpan timeout) =>
        $"{Awaited} in {timeout.TotalSeconds:0} s" + (Found is null ? "" : $"; {Found}");
}
