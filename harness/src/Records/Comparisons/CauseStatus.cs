namespace Elastickv.Jepsen.Harness.Records.Comparisons;

/// <summary>How a failure cause compares between two builds, in report order.</summary>
internal enum CauseStatus
{
    /// <summary>The cause occurs only on the candidate.</summary>
    New,

    /// <summary>The cause is significantly more frequent on the candidate.</summary>
    MoreFrequent,

    /// <summary>The cause produces far more findings on the candidate.</summary>
    MoreDamage,

    /// <summary>The candidate should fix the cause but still has it.</summary>
    NotFixed,

    Undecided,

    /// <summary>The candidate showed the cause once, and neither build has since.</summary>
    SeenOnce,

    /// <summary>The cause occurs only on the base.</summary>
    Fixed,

    /// <summary>The cause occurs on both builds.</summary>
    Shared,

    /// <summary>The cause is rare, and occurred on the base under another plan.</summary>
    SharedElsewhere,

    /// <summary>The failure is an accepted known issue, and too rare to compare.</summary>
    Accepted,
}
