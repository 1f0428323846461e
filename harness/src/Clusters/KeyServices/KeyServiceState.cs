namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

internal enum KeyServiceState
{
    Up,

    /// <summary>The service drops every connection.</summary>
    Down,

    /// <summary>The service delays its responses.</summary>
    Slow,

    /// <summary>The service responds with HTTP 403.</summary>
    Denied,
}
