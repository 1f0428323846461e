namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>One thing that a step did wrong.</summary>
/// <param name="Request">The kind of request and the state of its key; null where the log shows the mechanism.</param>
/// <param name="Effect">One of the <see cref="StepEffects"/>.</param>
/// <param name="Describe">Makes its proof, which most results of a search never need.</param>
internal sealed record WrongStep(string? Request, string Effect, Func<string> Describe)
{
    public string Name => Request is null ? Effect : $"{Request}: {Effect}";

    /// <summary>What a known issue must list to accept it: its proven trigger, or else its name.</summary>
    public string ListedAs { get => field ?? Name; init; }
}
