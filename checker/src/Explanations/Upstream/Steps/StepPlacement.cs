using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Specifications;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// A hypothesis about where a client request took effect among the commits, with the faults that it implies.
/// </summary>
/// <param name="Step">Null for a commit that no step made.</param>
/// <param name="Commit">Null for a step that stored nothing.</param>
/// <param name="Cost">The penalty that the search minimizes.</param>
internal sealed record StepPlacement(
    ClientStep? Step, LoggedCommit? Commit, int Cost, params ImmutableArray<WrongStep> Faults)
{
    public const int Approximate = 1, Deviating = 3, Mixed = 5, Proven = 10, Torn = 16;
    public const int Wrong = 24, Unrequested = 30, Invented = 40;

    public ImmutableArray<Deviation> Deviations { get; init; } = [];

    /// <inheritdoc cref="StepResult.LeavesOtherRows"/>
    public bool LeavesOtherRows { get; init; }

    /// <inheritdoc cref="StepResult.IsApproximate"/>
    public bool IsApproximate { get; init; }

    public static StepPlacement Of(ClientStep step, LoggedCommit? commit, StepResult result)
    {
        var cost = (result.IsApproximate ? Approximate : 0) + (result.LeavesOtherRows ? Proven : 0)
            + (result.Deviations.IsEmpty ? 0 : Deviating);
        var placement = new StepPlacement(step, commit, cost)
        {
            Deviations = result.Deviations,
            LeavesOtherRows = result.LeavesOtherRows,
            IsApproximate = result.IsApproximate,
        };
        return result.Fault is { } fault
            ? placement.Add(
                (fault.Effect == StepEffects.Invented ? Invented : Wrong)
                    + (commit is not null && result is { HasWrongRows: true, WrongReplies.IsEmpty: false }
                        ? Deviating : 0),
                fault)
            : placement;
    }

    public StepPlacement Add(int cost, params IEnumerable<WrongStep> faults) =>
        this with { Cost = Cost + cost, Faults = Faults.AddRange(faults) };
}
