using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Specifications;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>The result of checking one request's reply and stored rows against the protocol specification.</summary>
internal sealed record StepResult
{
    public static StepResult Correct { get; } = new();

    /// <summary>The step's first error, or null if it is correct.</summary>
    public WrongStep? Fault { get; init; }

    /// <summary>The positions of the commands whose replies are wrong.</summary>
    public ImmutableArray<int> WrongReplies { get; init; } = [];

    public bool HasWrongRows { get; init; }

    /// <summary>
    /// Whether the step shows a known deviation from the specification and also stored rows that the model does not
    /// expect.
    /// </summary>
    public bool LeavesOtherRows { get; init; }

    /// <summary>
    /// Whether a key was checked only loosely, because a known bug was triggered or its rows were inconsistent.
    /// </summary>
    public bool IsApproximate { get; init; }

    /// <summary>The deviations from the specification needed to accept the step.</summary>
    public ImmutableArray<Deviation> Deviations { get; init; } = [];
}
