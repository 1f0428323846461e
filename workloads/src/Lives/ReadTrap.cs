namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>What a node meets at one read of its sidecar.</summary>
internal enum ReadTrap
{
    Torn,

    /// <summary>Other active keys, as if a rotation had just been applied.</summary>
    Rotated,

    /// <summary>A wait that outlasts the caller's deadline.</summary>
    Held,
}
