namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>Which key-encryption keys a node is given while the cluster's is being replaced (spec §9).</summary>
internal enum KekFiles
{
    /// <summary>Only the original KEK.</summary>
    First,

    /// <summary>The original KEK and its replacement.</summary>
    Both,

    /// <summary>Only the replacement KEK.</summary>
    Next,

    /// <summary>The original KEK, also in the place of its replacement.</summary>
    Twice,
}
