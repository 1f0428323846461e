namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>The state of an instrumentation point in the file shared with a node.</summary>
internal enum Gate
{
    Unseen,
    Executed,

    /// <summary>The node sleeps at the next hit, and changes the state to <see cref="Executed"/>.</summary>
    Sleep,
    Kill,
}
