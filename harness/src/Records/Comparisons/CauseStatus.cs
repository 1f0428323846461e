namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>What a comparison of two builds says about a cause. Reports list causes in this order.</summary>
public enum CauseStatus
{
    /// <summary>Only the candidate shows it.</summary>
    New,

    /// <summary>The candidate shows it significantly more often.</summary>
    MoreFrequent,

    /// <summary>The candidate shows it with far more findings.</summary>
    MoreDamage,

    /// <summary>The candidate was meant to fix it, and shows it.</summary>
    NotFixed,

    /// <summary>The runs do not tell.</summary>
    Undecided,

    /// <summary>Only the base shows it.</summary>
    Fixed,

    /// <summary>The base shows it too.</summary>
    Shared,

    /// <summary>It is known or rare, and the base showed it under another plan.</summary>
    SharedElsewhere,

    /// <summary>It is accepted, and too rare to compare or out of the base's reach.</summary>
    Accepted,
}
