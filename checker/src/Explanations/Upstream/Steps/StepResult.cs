using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Specifications;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>How a step compares with the specification, on given rows.</summary>
internal sealed record StepResult
{
    public static StepResult Right { get; } = new();

    /// <summary>The first thing that is wrong with it; null if nothing is.</summary>
    public WrongStep? Fault { get; init; }

    /// <summary>The positions of the commands whose replies are wrong.</summary>
    public ImmutableArray<int> WrongReplies { get; init; } = [];

    public bool HasWrongRows { get; init; }

    /// <summary>Whether it needs a deviation, and stored other rows than the model expects after that.</summary>
    public bool LeavesOtherRows { get; init; }

    /// <summary>Whether a key was checked loosely: under a trigger, or as its rows formed no legal value.</summary>
    public bool IsApproximate { get; init; }

    /// <summary>The differences from the specification that the model needs for it.</summary>
    public ImmutableArray<Deviation> Deviations { get; init; } = [];
}
