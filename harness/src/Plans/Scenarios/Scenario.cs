using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Scenarios;

/// <summary>
/// A named sequence of what is done to a cluster, made to show one kind of mistake as fast as it can be shown. One file holds everything about it, and a line in a catalogue makes it
/// known everywhere.
/// </summary>
public abstract class Scenario
{
    /// <summary>As the command line spells it.</summary>
    public abstract string Name { get; }

    /// <summary>One line: what happens.</summary>
    public abstract string Summary { get; }

    /// <summary>The hazards and defects that it can show, as the specification numbers them (§14).</summary>
    public abstract ImmutableArray<string> Ids { get; }

    /// <summary>What a sound node does here in particular; <see cref="Expectation.Always"/> holds besides.</summary>
    public virtual ImmutableArray<Expectation> Expects => [];

    /// <summary>Whether it tests nothing without the rollout. If not, an unencrypted plan leaves the rollout out.</summary>
    public virtual bool NeedsEncryption => true;

    /// <summary>How many consecutive seeds it takes to try everything in it. The gate runs that many.</summary>
    public virtual int Variants => 1;

    /// <summary>How large the cluster and its load are, where the usual does not do.</summary>
    public virtual PlanSettings Settle(PlanSettings usual) => usual;

    /// <summary>Writes down what happens.</summary>
    public abstract void Write(Script script);

    /// <summary>Whether all its faults and steps are possible in such a cluster.</summary>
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

    /// <summary>The plan that carries it out.</summary>
    /// <param name="seed">What chance comes from: the clients' choices, and the script's.</param>
    /// <param name="usual">The cluster and its load, if the scenario has no wishes.</param>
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
