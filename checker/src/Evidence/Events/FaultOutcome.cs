namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>Whether a planned fault counts as tested.</summary>
public enum FaultOutcome
{
    /// <summary>It was not injected, or what must be observed was not observed.</summary>
    NotReached,

    /// <summary>Everything that must be observed was observed.</summary>
    Witnessed,

    /// <summary>The node gave positive evidence that it lacks what the fault needs.</summary>
    Unsupported,

    /// <summary>This machine, user or driver cannot inject it.</summary>
    Unavailable,

    /// <summary>It was left out because of a known issue.</summary>
    Avoided,
}
