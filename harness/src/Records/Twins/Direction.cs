namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>What a difference from the base means for the candidate, from the worst to the best.</summary>
internal enum Direction
{
    /// <summary>An invariant is broken, or a fixed bug is back. No approval can allow it.</summary>
    Broken,

    /// <summary>The candidate newly crashes, stalls, or exits at a call.</summary>
    Halts,

    /// <summary>The candidate accepts, starts or serves where the base refuses or halts.</summary>
    Looser,

    /// <summary>The candidate refuses what the base accepts.</summary>
    Stricter,

    Changed,

    /// <summary>Both builds refuse, with other texts.</summary>
    Reworded,

    /// <summary>The candidate avoids harm that the base suffers. It passes.</summary>
    Safer,

    /// <summary>The base lacks the call or the flag. It passes.</summary>
    New,
}
