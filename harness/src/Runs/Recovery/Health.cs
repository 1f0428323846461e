namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>Whether a node starts reliably when no fault affects it.</summary>
internal enum Health
{
    Healthy,

    /// <summary>The node refused one start, possibly for a transient reason.</summary>
    RefusedOnce,

    /// <summary>The node repeatedly refuses to start or exits.</summary>
    Lost,
}
