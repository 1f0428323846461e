using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Nemesis.Faults;
using Elastickv.Jepsen.Nemesis.Points;
using Elastickv.Jepsen.Nemesis.Scenarios;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>
/// Builds the plans that crash a node at its disk calls. Each plan includes the whole encryption rollout, so that every
/// disk check applies.
/// </summary>
internal sealed class SweepPlans(PlanSettings usual)
{
    /// <summary>
    /// The labels of two brief disk-call recordings. A call in both is assumed to occur on every write.
    /// </summary>
    public static readonly ImmutableArray<string> FewWrites = ["few-writes-1", "few-writes-2"];

    private const int FewEntries = 3;
    private const int Clients = 6;
    private const int EntriesAfterKill = 10;

    /// <summary>The time limit per run, sized for a node that elects and restarts slowly.</summary>
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(180);

    public ImmutableArray<CrashTrigger> Triggers { get; } = CrashTrigger.All.RemoveAll(trigger => !trigger.Fits(usual));

    /// <summary>
    /// Creates a plan that records which disk calls each activity, such as the rollout, makes. It omits a node's first
    /// start, which every run records.
    /// </summary>
    public Plan CreateSurvey(ulong seed) => Create(seed, script =>
    {
        var triggers = Triggers.Remove(CrashTrigger.FirstStart).OrderBy(trigger => trigger != CrashTrigger.Rollout);
        foreach (var trigger in triggers)
            InjectDuringTrigger(script, new RecordDiskCalls { Label = trigger.Name }, trigger, trigger.SurveyEntries);
        script.WaitForSnapshot();
        foreach (var label in FewWrites)
            InjectDuringTrigger(script.Grow(FewEntries), new RecordDiskCalls { Label = label }, CrashTrigger.Writes, FewEntries);
    });

    public Plan CreateKills(ulong seed, CrashTrigger trigger, IEnumerable<KillAtPoint> kills)
    {
        var plan = Create(seed, script => WriteKills(script, trigger, kills));
        return trigger.Rotation is { } action ? plan with { Settings = AllowKillsDuring(action, plan) } : plan;
    }

    /// <summary>
    /// Lifts the rules that keep restarts out of a rotation. The workarounds stay, but they were made for restarts
    /// between key changes, so their bugs may show. A rule with a wider window still removes the kills.
    /// </summary>
    private static PlanSettings AllowKillsDuring(string rotation, Plan plan)
    {
        var settings = plan.Settings with { Avoid = [.. plan.Settings.Avoid.Select(Relax)] };
        return settings.Workarounds.Aggregate(settings, (now, one) => one.AdaptScenario(now, settings, plan.Steps));

        Avoidance Relax(Avoidance old) =>
            old.Faults.Any(IsLifted) || WorkaroundCatalogue.Create(old).Any(one => one.PreparesRestarts)
                ? old with { Faults = old.Faults.RemoveAll(IsLifted), Partial = true }
                : old;

        bool IsLifted(AvoidedFault rule) =>
            (rule.Fault, rule.From, rule.Until) == (AvoidedFault.Restarts, rotation, rotation);
    }

    private static void WriteKills(Script script, CrashTrigger trigger, IEnumerable<KillAtPoint> kills)
    {
        if (trigger == CrashTrigger.FirstStart)
        {
            // A leader could repair a single node, so all of them crash.
            script.Do(kills.Single() with { FirstStart = true }, 0, script.Everyone).RollOut();
        }
        else
        {
            if (trigger != CrashTrigger.Rollout)
                script.RollOut();
            foreach (var kill in kills)
                InjectDuringTrigger(script, kill, trigger, entries: 0).Grow(EntriesAfterKill);
        }

        // What a recovery has written must also survive the next start.
        script.Do(new Kill(), 0, FaultTarget.Follower(1));
    }

    private static Script InjectDuringTrigger(Script script, Fault fault, CrashTrigger trigger, int entries)
    {
        var id = script.Begin(fault, trigger.Target);
        trigger.Provoke(script, FaultTarget.SameAs(id));
        return script.Grow(entries).End(id);
    }

    /// <summary>
    /// Builds a crash-sweep plan that is not marked as a scenario. In a scenario, a kill that never fired would make
    /// the verdict unknown. The sweep reports such kills itself.
    /// </summary>
    private Plan Create(ulong seed, Action<Script> write)
    {
        var plan = new Steps(write).PlanOf(seed, usual);
        return plan with { Scenario = null, Settings = plan.Settings with { Faults = [] } };
    }

    private sealed class Steps(Action<Script> write) : Scenario
    {
        public override string Name => "crash-sweep";

        public override string Summary => "";

        public override ImmutableArray<string> Ids => [];

        public override bool NeedsEncryption => false;

        public override PlanSettings Settle(PlanSettings usual) =>
            usual.WithLightLoad().WithSnapshots() with { Concurrency = Clients, TimeLimit = TimeLimit };

        public override void Write(Script script) => write(script);
    }
}
