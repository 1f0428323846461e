using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Files;
using static Elastickv.Jepsen.Workloads.Lives.ClusterStep;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The steps from which lives are generated.</summary>
/// <remarks>
/// Rank 0 takes each call and restart in each phase, and each fault after the whole rollout. Rank 1 takes each fault in
/// the other phases. <see cref="LifeExplorer"/> repeats a step in later tiers, from ever more similar states.
/// </remarks>
internal static class LifeSteps
{
    private static readonly Dictionary<string, string> FlagsByWord = new(StringComparer.Ordinal)
    {
        ["enabled"] = Flags.Enabled,
        [Flags.KekFile] = Flags.KekFile,
        ["sidecarPath"] = Flags.SidecarPath,
    };

    private static readonly Restart Usual = new(new StartChange());
    private static readonly Restart Rotating = new(new StartChange { RotatesOnStartup = true });

    public static ImmutableArray<LifeStep> All { get; } =
        [.. ListKeyChanges(), .. ListCalls(), .. ListOverlaps(), .. ListStarts(), .. ListFaults(), .. ListEdits()];

    /// <exception cref="FormatException">There is no such step.</exception>
    public static LifeStep Find(string name) => FindCurrent(RemovedNames.MigrateSteps(name));

    private static LifeStep FindCurrent(string name) => All.FirstOrDefault(step => step.Name == name)
        ?? FeatureSteps.Parse(name) ?? LawfulSteps.Parse(name)
        ?? GuardSteps.Parse(name) ?? throw new FormatException(LifeSyntax.DescribeUnknownStep(
            name,
            [
                .. All.Select(step => step.Name).Except(Life.AllWorlds, StringComparer.Ordinal), .. GuardTable.Steps,
                .. LawfulLives.Steps,
            ]));

    private static IEnumerable<LifeStep> ListKeyChanges() => new[]
    {
        Call(KeyVerb.Bootstrap, life => If(!life.HasKeys, life.World == Life.Groups ? 1 : 0)),
        Call(
            KeyVerb.EnableStorage,
            life => life.Phase is LifePhase.Bootstrapped or LifePhase.RaftOnly ? 0 : Alone(life, 1)),
        Call(
            KeyVerb.EnableRaft,
            life => life.Phase is LifePhase.Bootstrapped or LifePhase.StorageOnly ? 0 : Alone(life, 1)),
        Call(KeyVerb.RotateStorage, life => If(life.HasKeys, Early(life))),
        Call(KeyVerb.RotateRaft, life => If(life.HasKeys, Early(life))),
    }.Select(step => step with { ChangesKeys = true });

    private static IEnumerable<LifeStep> ListCalls() =>
    [
        new("write", "write two values", new Idle(), Never) { Writes = true },
        new("wait", "wait for the follower to register", new Idle(), Never),
        new("lead", "make the follower the leader", new Lead([]), Never) { NeedsPair = true },
        new(
            "bootstrap other-ids",
            "bootstrap with key ids 65537 and 300",
            new KeyCall(KeyVerb.Bootstrap) { Key = 65537, RaftKey = 300 },
            life => If(!life.HasKeys, life.World == Life.Groups ? 0 : 1)) { ChangesKeys = true },
        new("snapshot", "take a snapshot, which compacts the log", new Snapshot(), life =>
            If(!life.Has("snapshot"), Early(life))),
        new("stop-follower", "kill the follower", new KillFollower(),
            life => life.Phase is LifePhase.Bootstrapped or LifePhase.Encrypted ? 0 : 1)
        {
            NeedsPair = true,
        },
        new("join", "replace the follower by a new member, n3", new Join("n3"), Joining) { NeedsPair = true },
        new(
            "join colliding",
            "replace the follower by a member whose nonces would equal the leader's",
            new Join("twin"),
            life => If(life.Phase is LifePhase.Encrypted, Joining(life))) { NeedsPair = true, IsFault = true },
        new("replace", "remove the follower, wipe it and add it again", new Join(null), Joining) { NeedsPair = true },
        Call(KeyVerb.Register, life => If(life.HasKeys, Alone(life, 1))) with
        {
            Action = new KeyCall(KeyVerb.Register) { Who = "n5", Epoch = 1 },
        },
        new("rewrite", "rewrite the old values", new Rewrite(), life =>
            If(life.Has(KeyVerb.RotateStorage) && life.IsWritten, Late(life))),
        Call(KeyVerb.RetireStorage, life => If(life.Has(KeyVerb.RotateStorage), Late(life))),
        Call(KeyVerb.RetireRaft, life => If(life.Has(KeyVerb.RotateRaft), Late(life))),
        Call(KeyVerb.Rewrap, life => If(life.Has("restart both-keks"), Late(life))),
        new("repeat", "send the last bootstrap or rotation again", new ClusterStep.Repeat(), life =>
            If(life.HasKeys, Strike(life))) { IsFault = true },
        .. ListKeyChanges().Skip(1).Select(step => new LifeStep(
            $"{step.Name} epoch-0",
            $"{step.Meaning} with the stale epoch 0",
            (KeyCall)step.Action with { Epoch = 0 },
            life => If(life.LastStart.HasKeys && step.Rank(life) == 0, Strike(life))) { IsFault = true }),
    ];

    private static IEnumerable<LifeStep> ListOverlaps() =>
        from first in ListKeyChanges()
        from second in ListKeyChanges().Concat(ListCalls().Where(step => step.Name == "register"))
        from cancels in (bool[])[false, true]
        where first.Name == "bootstrap" ? second.Name is "bootstrap" or ['e', ..] : second.Name != "bootstrap"
        let isCore = first.Name == "enable-raft" && second.Name == (cancels ? "enable-storage" : "register")
        select new LifeStep(
            $"stall {first.Name} {(cancels ? "cancel" : "send")} {second.Name}",
            $"pause the follower; {first.Meaning}; meanwhile, {second.Meaning}"
                + $"{(cancels ? " and cancel that call" : "")}; resume the follower",
            new Overlap((KeyCall)first.Action, (KeyCall)second.Action, cancels),
            life => If(
                first.Rank(life) is not null,
                life.Phase is LifePhase.Clear or LifePhase.Bootstrapped ? (isCore ? 0 : 1) : 2))
        { NeedsPair = true };

    private static IEnumerable<LifeStep> ListStarts() =>
    [
        new(Life.Lone, "start one node", Usual, Never),
        new(Life.Groups, "start one node with two Raft groups", Usual, Never),
        new(Life.Pair, "start a leader, n1, and a follower, n2; each step ends with two writes", Usual, Never),
        new("restart", "kill and restart", Usual, _ => 0),
        new("restart rotating", "restart with --encryption-rotate-on-startup", Rotating, life => Early(life)),
        new("restart alone", "restart the follower without its leader", Usual with { IsAlone = true }, life =>
            life.Phase is LifePhase.Encrypted ? 0 : 1) { NeedsPair = true },
        new("restart both-keks",
            "restart with the next KEK as well", new Restart(new() { Keks = KekFiles.Both }), life =>
            If(life.IsWritten, Late(life))),
        new("restart next-kek", "restart with only the next KEK", new Restart(new() { Keks = KekFiles.Next }), life =>
            If(life.Has(KeyVerb.Rewrap), Late(life))),
        new("retry", "try the same start again", Usual with { Retries = true }, Never),
        new("undo", "restart with the undamaged files", Usual with { Repairs = true }, Never),
    ];

    private static IEnumerable<LifeStep> ListFaults()
    {
        var (wrongKek, noSidecar) = (new Restart(new() { Assignment = $"{Flags.KekFile}=*-next" }), Lose(["sidecar"]));
        yield return Damage("restart wrong-kek", "restart with another KEK", wrongKek, Strike);
        yield return Damage(
            "restart wrong-groups", "restart with a second Raft group", Usual with { AddsGroup = true }, Strike);
        yield return Drop(
            "delete sidecar", "delete the sidecar, and restart", noSidecar, ["enabled"], life => Strike(life) + 1);
        foreach (var flags in ListSubsets([.. FlagsByWord.Keys]))
        {
            yield return Drop("restart", "restart", Usual, flags, life => life is { IsPair: true, HasKeys: false }
                ? (flags is ["enabled"] or [_, _, _] ? 0 : 1)
                : StrikeAnywhere(life));
            yield return Drop(
                "restart rotating", "restart with --encryption-rotate-on-startup and", Rotating, flags, life =>
                    Strike(life) + 2);
        }

        foreach (var parts in ListSubsets(["sidecar", "store", "log"]))
        {
            var (name, words) = (string.Join('+', parts), string.Join(" and ", parts));
            yield return Damage($"delete {name}", $"delete the {words}, and restart", Lose(parts), Rank);
            yield return Damage($"old {name}", $"restart with the {words} of step", Lose(parts), life => name switch
            {
                "sidecar" when life.World == Life.Lone => If(Rank(life) is not null, 0),
                "sidecar" or "store" or "sidecar+store" or "sidecar+store+log" => Rank(life),
                _ => Rank(life) + 1,
            });

            // A lone node cannot know that its whole disk was replaced.
            int? Rank(Life life) => parts.Length == 3
                ? If(life.IsPair, StrikeAnywhere(life) - 1)
                : If(life.HasKeys || parts[0] != "sidecar", StrikeAnywhere(life));
        }
    }

    /// <summary>Lists one sidecar edit for each startup check that restoring an older sidecar cannot trigger.</summary>
    private static IEnumerable<LifeStep> ListEdits() =>
    [
        Edit("torn", "that is cut off", FileEdits.Rewrite(SidecarEdits.Halve)),
        Edit("torn-tmp",
            "beside which lies a cut-off temporary copy", FileEdits.Rewrite(SidecarEdits.Halve, isCopy: true))
            with { IsHarmless = true },
        Edit("version-1", "of version 1", file => (file["version"], file["storage_envelope_cutover_index"]) = (1, 0)),
        Edit("version-3", "of version 3", SidecarEdits.RaiseVersion),
        Edit("raft-cutover-moved", "with a later raft cutover", file => file["raft_envelope_cutover_index"] = 1000),
        Edit("storage-epoch-65534", "at storage epoch 65534", SidecarEdits.SetEpoch(SidecarEdits.Storage, 65534)),
        Edit("raft-epoch-65534", "at raft epoch 65534", SidecarEdits.SetEpoch(SidecarEdits.Raft, 65534)),
        Edit("active-key-dropped", "without its active storage key", SidecarEdits.DropStorageKey),
        Edit("raft-key-unset", "that names no active raft key", SidecarEdits.UnsetRaftKey),
        Edit("keys-swapped", "with the two active keys exchanged", SidecarEdits.SwapActiveKeys),
        Edit("retired-epoch-65535", "with an old key at epoch 65535", file =>
            SidecarEdits.FindOld(file)?["local_epoch"] = 65535),
        Edit("retired-key-damaged", "with a damaged old key", file =>
            SidecarEdits.FindOld(file)?["wrapped"] = new string('A', 80)),
        Edit("retired-key-dropped", "without an old key", file => SidecarEdits.Remove(SidecarEdits.FindOld(file)),
            LifeViolations.Unreadable),

        // Only request files and the known issues take this step.
        Edit("storage-key-unset", "that names no active storage key", file => file["active"]?["storage"] = 0) with
        {
            Rank = Never,
        },
    ];

    private static LifeStep Call(KeyVerb verb, Func<Life, int?> rank) =>
        new(KeyCall.Spell(verb), GuardSteps.Describe(verb), new KeyCall(verb), rank);

    private static Restart Lose(string[] parts) => Usual with { Edit = FileEdits.Replace([.. parts]) };

    private static LifeStep Damage(string name, string meaning, Restart start, Func<Life, int?> rank) =>
        new(name, meaning, start, rank) { IsFault = true };

    private static LifeStep Drop(string name, string meaning, Restart start, string[] flags, Func<Life, int?> rank)
    {
        var names = flags.Select(flag => FlagsByWord[flag]).ToImmutableArray();
        return Damage(
            $"{name} without {string.Join('+', flags)}",
            $"{meaning} without --{string.Join(", --", names)}",
            start with { Change = start.Change with { Without = names } },
            rank);
    }

    private static LifeStep Edit(string name, string meaning, Action<JsonNode> edit, string? causes = null) =>
        Edit(name, meaning, FileEdits.Rewrite(bytes => SidecarEdits.Apply(bytes, edit)) with { Causes = causes });

    private static LifeStep Edit(string name, string meaning, DiskEdit edit)
    {
        return Damage($"edit {name}", $"restart with a sidecar {meaning}", Usual with { Edit = edit }, Rank);

        int? Rank(Life life) => name.StartsWith("retired", StringComparison.Ordinal)
            ? If(life.Has(KeyVerb.RotateStorage) || life.Has(KeyVerb.RotateRaft), Strike(life))
            : If(life.HasKeys, Strike(life));
    }

    private static IEnumerable<string[]> ListSubsets(string[] items) => Enumerable.Range(1, (1 << items.Length) - 1)
        .Select(mask => items.Where((_, at) => (mask & (1 << at)) != 0).ToArray());

    private static int? If(bool condition, int? rank) => condition ? rank : null;

    private static int? Never(Life _) => null;

    private static int? Alone(Life life, int rank) => If(life.World == Life.Lone, rank);

    /// <summary>
    /// Returns a step's priority: 0 (highest) on a single-node, single-group cluster or after the rollout; otherwise 1.
    /// </summary>
    private static int Early(Life life) =>
        life is { World: Life.Lone } or { Phase: LifePhase.Encrypted }
            or { World: Life.Groups, Phase: LifePhase.StorageOnly } ? 0 : 1;

    /// <summary>
    /// Returns a step's priority: 0 (highest) after the rollout, otherwise 1. Null unless the cluster has one node and
    /// one group.
    /// </summary>
    private static int? Late(Life life) => Alone(life, life.Phase is LifePhase.Encrypted ? 0 : 1);

    /// <summary>
    /// Returns a fault's priority on a single node. Null unless a write precedes it, since elastickv may otherwise fail
    /// to restart regardless of the fault (U-05).
    /// </summary>
    private static int? Strike(Life life) => If(life.IsWritten, Late(life));

    private static int? StrikeAnywhere(Life life) =>
        Strike(life) ?? If(life.IsWritten, life is { IsPair: true, Phase: LifePhase.Encrypted } ? 1 : 2);

    private static int? Joining(Life life) =>
        If(
            !life.Has("join") && !life.Has("replace"),
            life.Phase is LifePhase.StorageOnly or LifePhase.Encrypted ? 0 : 1);
}
