namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>Where a client's key lives, seen from one Raft group.</summary>
internal enum KeyLocation
{
    /// <summary>The key belongs only to this Raft group, whose stores must hold its writes.</summary>
    ThisGroup,

    /// <summary>The key is stored at least partly in another Raft group.</summary>
    OtherGroup,

    /// <summary>No disk shows the key, so its group is not known.</summary>
    Unknown,
}
