namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>Whether a node starts when nothing is wrong with it.</summary>
internal enum Health
{
    Healthy,

    /// <summary>The reason of one refusal may be gone by the next start.</summary>
    RefusedOnce,

    /// <summary>It refuses to start, or exits, again and again.</summary>
    Lost,
}
