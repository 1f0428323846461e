using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Scenarios;

/// <summary>
/// A named, scripted test that exposes one kind of bug quickly. Each scenario is defined in one file and registered in
/// a catalogue.
/// </summary>
internal abstract class Scenario
{
    /// <summary>The name used on the command line.</summary>
    public abstract string Name { get; }

    public abstract string Summary { get; }

    /// <summary>The ids of the hazards and defects that the scenario can expose (spec §14).</summary>
    public abstract ImmutableArray<string> Ids { get; }

    /// <summary>The scenario's own expectations, in addition to <see cref="Expectation.Always"/>.</summary>
    public virtual ImmutableArray<Expectation> Expects => [];

    /// <summary>
    /// Whether the scenario requires encryption. If not, an unencrypted plan skips its rollout steps.
    /// </summary>
    public virtual bool NeedsEncryption => true;

    /// <summary>
    /// The number of consecutive seeds needed to cover all variants. The <c>gate</c> command runs that many.
    /// </summary>
    public virtual int Variants => 1;

    /// <summary>Adjusts the default cluster and load settings for this scenario.</summary>
    public virtual PlanSettings Settle(PlanSettings usual) => usual;

    public abstract void Write(Script script);

    /// <summary>Checks whether all the scenario's faults and steps are possible with the settings.</summary>
    public bool Fits(PlanSettings usual)
    {
        var settings = Settle(usual);
        var script = new Script(settings.Nodes, seed: 1);
        Write(script);
        return !script.Steps.Any(step => step switch
        {
            FaultBeginStep begin => begin.Fault.ObstacleWith(settings) is not null,
            RolloutStep rollout => rollout.Action == RolloutAction.EnableRaftEnvelope && settings.GroupCount > 1,
            _ => false,
        });
    }

    /// <summary>Builds and validates the scenario's plan.</summary>
    /// <param name="seed">The seed for the clients and the script.</param>
    /// <param name="usual">The default settings, which the scenario may override.</param>
    /// <exception cref="PlanException">The settings are out of their range, or lack the encryption that it needs.</exception>
    public Plan PlanOf(ulong seed, PlanSettings usual)
    {
        var settings = Settle(usual);
        PlanLimits.Check(settings);
        if (settings.Unencrypted && NeedsEncryption)
            throw new PlanException($"the scenario {Name} tests encryption: choose another one, or run with encryption.");
        var script = new Script(settings.Nodes, seed) { SkipsRollout = settings.Unencrypted };
        Write(script);
        script.Finish();
        foreach (var workaround in settings.Workarounds)
            settings = workaround.AdaptScenario(settings, usual, script.Steps);
        var always = Expectation.Always.RemoveAll(
            expectation => settings.Unencrypted && expectation.Checkers is [RolloutChecker.Title]);
        var plan = new Plan
        {
            Version = Plan.CurrentVersion,
            Seed = seed,
            Settings = settings with { Faults = script.Faults },
            Scenario = new ScenarioCard(Name, Ids, [.. Expects, .. always]),
            Steps = script.Steps,
        };
        PlanValidator.Validate(plan, $"scenario {Name}");
        return plan;
    }
}
