namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Whether a planned fault counts as tested.</summary>
internal enum FaultOutcome
{
    /// <summary>The fault was not injected, or its required effects were not observed.</summary>
    NotReached,

    /// <summary>All required effects of the fault were observed.</summary>
    Witnessed,

    /// <summary>The node gave positive evidence that it lacks what the fault needs.</summary>
    Unsupported,

    /// <summary>This machine, user or driver cannot inject the fault.</summary>
    Unavailable,

    /// <summary>The fault was left out because of a known issue.</summary>
    Avoided,
}
