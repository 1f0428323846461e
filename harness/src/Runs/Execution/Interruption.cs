namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>The cancellation tokens with which a user stops or aborts a run.</summary>
/// <param name="Stop">Starts no further steps, but still heals, reads, captures and checks the cluster.</param>
/// <param name="Abandon">Skips everything except cleanup.</param>
internal sealed record Interruption(CancellationToken Stop, CancellationToken Abandon)
{
    public static readonly Interruption None = new(CancellationToken.None, CancellationToken.None);
}
