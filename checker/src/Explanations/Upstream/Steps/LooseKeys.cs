namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// Keys that are checked leniently because a known bug affected them. A request may return any mix of stored and sent
/// values, but no others. It must still store what it sent.
/// </summary>
/// <param name="Owners">The keys.</param>
/// <param name="Views">The keys' other states while the step ran.</param>
/// <param name="Cost">What the trigger adds to a <see cref="StepPlacement"/>.</param>
/// <param name="Faults">The faults reported for a step that passes only loosely.</param>
internal sealed record LooseKeys(List<string> Owners, List<RowSet> Views, int Cost, params List<WrongStep> Faults)
{
    public static LooseKeys None { get; } = new([], [], 0);

    public LooseKeys Add(LooseKeys other) =>
        new([.. Owners, .. other.Owners], [.. Views, .. other.Views], Cost + other.Cost, [.. Faults, .. other.Faults]);
}
