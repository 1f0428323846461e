namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// The keys on which the trigger of a known bug is proven. There a step may show any mix of what they held and what it
/// sent. It must still invent no value and store what it sent, and its other keys are checked exactly.
/// </summary>
/// <param name="Owners">The keys.</param>
/// <param name="Views">What else they held while the step ran.</param>
/// <param name="Cost">What the trigger adds to a <see cref="StepPlacement"/>.</param>
/// <param name="Faults">What a step that needs it is reported as.</param>
internal sealed record LooseKeys(List<string> Owners, List<RowSet> Views, int Cost, params List<WrongStep> Faults)
{
    public static LooseKeys None { get; } = new([], [], 0);

    public LooseKeys Add(LooseKeys other) =>
        new([.. Owners, .. other.Owners], [.. Views, .. other.Views], Cost + other.Cost, [.. Faults, .. other.Faults]);
}
