namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>How a key service answers the nodes.</summary>
public enum KeyServiceState
{
    Up,

    /// <summary>It drops every connection.</summary>
    Down,

    /// <summary>It answers late.</summary>
    Slow,

    /// <summary>It answers with HTTP 403.</summary>
    Denied,
}
