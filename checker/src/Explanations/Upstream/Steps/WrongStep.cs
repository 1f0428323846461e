namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>An error in how the node executed one client request.</summary>
/// <param name="Request">The kind of request and the state of its key; null where the log shows the mechanism.</param>
/// <param name="Effect">One of the <see cref="StepEffects"/>.</param>
/// <param name="Describe">Builds the detailed message on demand.</param>
internal sealed record WrongStep(string? Request, string Effect, Func<string> Describe)
{
    public string Name => Request is null ? Effect : $"{Request}: {Effect}";

    /// <summary>
    /// The name that a known issue must list to match this error. It names the triggering request if that is proven,
    /// and is otherwise <c>Name</c>.
    /// </summary>
    public string ListedAs { get => field ?? Name; init; }

    /// <summary>The wrong command's index in its operation, if the check singled one out.</summary>
    public int? Position { get; init; }
}
