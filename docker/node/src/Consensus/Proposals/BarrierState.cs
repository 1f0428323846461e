namespace Elastickv.Node.Consensus.Proposals;

/// <summary>The quiescence barrier around the raft cutover (spec §3.5).</summary>
public enum BarrierState
{
    Open,

    /// <summary>
    /// User proposals are rejected, and the cutover marker waits until all in-flight proposals are applied.
    /// </summary>
    Draining,

    /// <summary>
    /// The cutover marker is appended but not applied. All proposals are held, since whether to seal them is not yet
    /// known.
    /// </summary>
    MarkerInLog,
}
