using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using static Elastickv.Jepsen.Workloads.Lives.ClusterStep;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The steps that the rows of <c>features.txt</c> add. Lives are not generated from them.</summary>
internal static class FeatureSteps
{
    private static readonly Restart Usual = new(new StartChange());

    /// <summary>Puts back the sidecar from before the last two steps.</summary>
    private static readonly DiskEdit Stale = new((state, life) => state.WithSubject(
        FileEdits.Replace(["sidecar"]).PutBack(state.Subject, state.At(life.Depth - 3).Subject)));

    private static readonly ImmutableArray<LifeStep> Plain =
    [
        .. ListRetirements(KeyVerb.RetireStorage, first: 1),
        .. ListRetirements(KeyVerb.RetireRaft, first: 2),
        Create("rewrite leader", "rewrite the leader's old values", new FeatureStep.RewriteLeader()),
        Create("rewrite slowly", "begin a slow rewrite", new FeatureStep.BeginRewrite()),
        Create("restart rewriting", "restart, and finish the rewrite", new FeatureStep.ResumeRewrite(Usual)),
        Create(
            "rotate-storage rewriting",
            "rotate the storage key, and finish the rewrite",
            new FeatureStep.ResumeRewrite(new KeyCall(KeyVerb.RotateStorage))),
        Interrupt("kill", "kill and restart the node", null) with { TriggerName = "rewrite, restart" },
        Interrupt("snapshot", "take a snapshot", new Snapshot()),
        Interrupt("rotate-storage", "rotate the storage key", new KeyCall(KeyVerb.RotateStorage)),
        Interrupt("rewrap", "rewrap the keys", new KeyCall(KeyVerb.Rewrap)),
        Create("overwrite", "give one key a new value", new FeatureStep.Overwrite(32)),
        Create("overwrite large", "give one key a new value of 1.1 MB", new FeatureStep.Overwrite(1_100_000)),
        Create(
            "old store unflushed",
            "restart as if a power loss had left the store of step",
            Usual with { Edit = FileEdits.Replace(["store"]) }) with
        {
            IsFault = true,
            IsHarmless = true,
            TriggerName = "old store",
        },
        Create("restart old-kek", "restart the follower with only the old KEK", Start(new() { Keks = KekFiles.First }))
            with { NeedsPair = true },
        Create("restart same-kek", "give the follower its old KEK as the next", Start(new() { Keks = KekFiles.Twice }))
            with { NeedsPair = true, IsFault = true, IsUnusedSetting = true },
        Create(
            "restart budgeted",
            $"restart with a budget of {FeatureStep.Spend.Budget} writes",
            Start(new() { Arguments = [$"--{Flags.WriteBudget}={FeatureStep.Spend.Budget}"] })),
        Create("spend", "write until the node refuses", new FeatureStep.Spend()),
    ];

    /// <summary>Returns null if the name is no such step.</summary>
    /// <exception cref="FormatException">The damage after the name of a tool is no step.</exception>
    public static LifeStep? Parse(string name) => name.Split(' ', 2) switch
    {
        ["verify-backup", .. var rest] when ParseDamage(rest) is var (words, edit) =>
            Create(name, $"verify a backup{words}", new FeatureStep.VerifyBackup(edit)) with { TriggerName = "" },
        ["resync-sidecar", .. var rest] when ParseDamage(rest) is var (words, edit) => Create(
            name,
            $"stop the follower, resync its sidecar{words}, and start it",
            new FeatureStep.Resync(Usual with { Edit = edit })) with
        {
            NeedsPair = true,
            TriggerName = "restart resynced",
        },
        _ => Plain.FirstOrDefault(step => step.Name == name),
    };

    private static (string Words, DiskEdit? Edit) ParseDamage(string[] rest) => rest switch
    {
        [] => ("", null),
        ["stale"] => (" after putting back an older sidecar", Stale),
        _ => LifeSteps.Find(rest[0]) is { Edit: { } edit, Verb: not ("old" or "resync-sidecar") }
            ? ($" after the damage \"{rest[0]}\"", edit)
            : throw new FormatException(
                $"{LifeSyntax.Quote(rest[0])} is no damage: write stale, or a step such as sidecar missing"),
    };

    private static LifeStep[] ListRetirements(KeyVerb verb, uint first) =>
    [
        Create(
            $"{KeyCall.Spell(verb)} prepared",
            $"{(verb == KeyVerb.RetireStorage ? "rewrite, " : "")}take snapshots, and {GuardSteps.Describe(verb)}",
            new FeatureStep.Prepared(new(verb))) with
        {
            TriggerName = $"snapshot, {KeyCall.Spell(verb)}",
        },
        Create($"{KeyCall.Spell(verb)} again", $"retire key {first} again", new KeyCall(verb) { Key = first }),
    ];

    private static LifeStep Interrupt(string name, string meaning, ClusterStep? meanwhile) => Create(
        $"rewrite across {name}",
        $"begin a rewrite; between two batches, {meaning}; finish it",
        new FeatureStep.InterruptRewrite(meanwhile)) with
    {
        TriggerName = $"rewrite, {name}",
    };

    private static Restart Start(StartChange change) => new(change);

    private static LifeStep Create(string name, string meaning, ClusterStep action) =>
        new(name, meaning, action, _ => null);
}
