namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>What a nightly's new cause turned out to be, in report order.</summary>
internal enum CauseClass
{
    /// <summary>Invalid: it exposes data or loses a write, so its age does not matter.</summary>
    Grave,

    /// <summary>Invalid: only the new build shows it.</summary>
    Regression,

    /// <summary>Unknown: nothing shows whether it is new.</summary>
    Undecided,

    /// <summary>A warning: the last good build shows it too.</summary>
    OldBug,

    /// <summary>A warning: it is a wrong answer that neither build gave again.</summary>
    SeenOnce,
}
