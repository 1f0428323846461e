namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>Where a client's key lives, seen from one Raft group.</summary>
internal enum KeyLocation
{
    /// <summary>In this group alone, so its stores must hold the key's writes.</summary>
    ThisGroup,

    /// <summary>At least partly in another group.</summary>
    OtherGroup,

    /// <summary>No disk shows the key, so its group is not known.</summary>
    Unknown,
}
