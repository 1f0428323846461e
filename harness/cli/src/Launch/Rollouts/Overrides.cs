using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// The settings that the user gave. They are merged in the same way into the defaults, a scenario file's settings and
/// those that a swarm plan draws.
/// </summary>
/// <param name="Arguments">The command-line arguments that give them again.</param>
/// <param name="ApplyTo">Merges them into other settings.</param>
internal sealed record Overrides(ImmutableArray<string> Arguments, Func<PlanSettings, PlanSettings> ApplyTo)
{
    public static Overrides None { get; } = new([], settings => settings);

    /// <summary>These, followed by another change.</summary>
    public Overrides Then(Func<PlanSettings, PlanSettings> change, params IEnumerable<string> arguments) =>
        new([.. Arguments, .. arguments], settings => change(ApplyTo(settings)));

    /// <summary>These, with what known issues ask for.</summary>
    public Overrides Avoiding(ImmutableArray<Avoidance> avoid) => Then(settings => settings with { Avoid = avoid });
}
