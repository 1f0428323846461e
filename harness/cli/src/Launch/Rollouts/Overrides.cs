using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>User-specified plan settings, applied alike to defaults, scenario files and swarm plans.</summary>
/// <param name="Arguments">The command-line arguments that reproduce them.</param>
/// <param name="ApplyTo">Merges them into other settings.</param>
internal sealed record Overrides(ImmutableArray<string> Arguments, Func<PlanSettings, PlanSettings> ApplyTo)
{
    public static Overrides None { get; } = new([], settings => settings);

    public Overrides Then(Func<PlanSettings, PlanSettings> change, params IEnumerable<string> arguments) =>
        new([.. Arguments, .. arguments], settings => change(ApplyTo(settings)));

    public Overrides Avoiding(ImmutableArray<Avoidance> avoid) => Then(settings => settings with { Avoid = avoid });
}
