namespace Elastickv.Jepsen.Nemesis.Disks;

/// <summary>The ways in which a disk corruption fault damages a file.</summary>
public enum DamageKind
{
    /// <summary>A single bit is flipped.</summary>
    Flipped,

    /// <summary>A few bytes are zeros, as in a sector that was never written.</summary>
    Zeroed,

    /// <summary>The file is truncated at the damaged offset.</summary>
    CutOff,
}
