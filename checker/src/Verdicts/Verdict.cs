namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>A checker's outcome. Values are ordered by severity, so the combined verdict is the maximum.</summary>
public enum Verdict
{
    /// <summary>The check had enough evidence and found no violation.</summary>
    Valid,

    /// <summary>
    /// The check was inconclusive, because a positive control was missing, a limit was reached or input was unreadable.
    /// </summary>
    Unknown,

    /// <summary>A violation, proven by the findings.</summary>
    Invalid,
}
