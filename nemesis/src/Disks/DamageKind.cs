namespace Elastickv.Jepsen.Nemesis.Disks;

internal enum DamageKind
{
    Flipped,

    /// <summary>A few bytes are zeros, as in a sector that was never written.</summary>
    Zeroed,

    /// <summary>The file is truncated at the damaged offset.</summary>
    CutOff,
}
