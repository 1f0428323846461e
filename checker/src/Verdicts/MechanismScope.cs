namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>The other findings that a failure mode can explain as its consequences.</summary>
internal enum MechanismScope
{
    /// <summary>Explains no other findings.</summary>
    Itself,

    /// <summary>
    /// Explains lower-precedence anomalies on the same key; a duplicated write, for example, also causes stale reads.
    /// </summary>
    Key,

    /// <summary>
    /// A failure mode that explains client-visible anomalies on any key, since results depend on which replica
    /// responded.
    /// </summary>
    Replicas,

    /// <summary>Explains the unavailability of the node, and of the cluster if quorum is lost.</summary>
    Node,

    /// <summary>A failure mode that explains no other findings. Any node being down can explain it.</summary>
    Service,
}
