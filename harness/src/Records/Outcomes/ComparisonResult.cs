using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Records.Outcomes;

/// <summary>The result of comparing a run's violations with a base build.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ComparisonResult
{
    NotCompared,

    Worse,

    Undecided,

    /// <summary>The candidate is no worse, and one of its runs decided every check.</summary>
    NoWorse,

    /// <summary>The candidate is no worse, but none of its runs decided every check.</summary>
    NoWorseButUntested,
}
