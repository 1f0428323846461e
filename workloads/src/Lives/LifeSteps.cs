using System.Collections.Immutable;
using System.Text.Json.Nodes;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The catalogue of all lifecycle test steps.</summary>
/// <remarks>
/// Rank 0 takes each call and restart in each phase, and each fault after the whole rollout. Rank 1 takes each fault in
/// the other phases. <see cref="LifeExplorer"/> repeats a step in later tiers, from ever more similar states.
/// </remarks>
internal static class LifeSteps
{
    private static readonly Dictionary<string, string> Flags = new(StringComparer.Ordinal)
    {
        ["enabled"] = "encryption-enabled",
        ["kekFile"] = "kekFile",
        ["sidecarPath"] = "encryptionSidecarPath",
    };

    public static ImmutableArray<LifeStep> All { get; } =
        [.. ListKeyChanges(), .. ListCalls(), .. ListOverlaps(), .. ListStarts(), .. ListFaults(), .. ListEdits()];

    /// <exception cref="FormatException">There is no such step.</exception>
    public static LifeStep Find(string name) => All.FirstOrDefault(step => step.Name == name)
        ?? throw new FormatException(LifeSyntax.DescribeUnknownStep(
            name, [.. All.Select(step => step.Name).Except(Life.Worlds, StringComparer.Ordinal)]));

    private static IEnumerable<LifeStep> ListKeyChanges() => new LifeStep[]
    {
        new("bootstrap", "bootstrap the keys", life => If(life.Stage is "", life.World == Life.Groups ? 1 : 0)),
        new("enable-storage", "make the storage cutover", life => life.Stage is "B" or "BR" ? 0 : Alone(life, 1)),
        new("enable-raft", "make the raft cutover", life => life.Stage is "B" or "BS" ? 0 : Alone(life, 1)),
        new("rotate-storage", "rotate the storage key", life => If(life.Stage is not "", Early(life))),
        new("rotate-raft", "rotate the raft key", life => If(life.Stage is not "", Early(life))),
    }.Select(step => step with { ChangesKeys = true });

    private static IEnumerable<LifeStep> ListCalls() =>
    [
        new("write", "write two values", Never),
        new("wait", "wait for the follower to register", Never),
        new("lead", "make the follower the leader", Never) { NeedsPair = true },
        new("bootstrap other-ids", "bootstrap with key ids 65537 and 300", life =>
            If(life.Stage is "", life.World == Life.Groups ? 0 : 1))
        {
            ChangesKeys = true,
        },
        new("snapshot", "take a snapshot, which compacts the log", life => If(!life.Has("snapshot"), Early(life))),
        new("stop-follower", "kill the follower", life => life.Stage is "B" or "BSR" ? 0 : 1) { NeedsPair = true },
        new("join", "replace the follower by a new member, n3", Joining) { NeedsPair = true },
        new("join colliding", "replace the follower by a member whose nonces would equal the leader's", life =>
            If(life.Stage is "BSR", Joining(life)))
        {
            NeedsPair = true,
            IsFault = true,
        },
        new("replace", "remove the follower, wipe it and add it again", Joining) { NeedsPair = true },
        new("register", "register another writer", life => If(life.Stage is not "", Alone(life, 1))),
        new("rewrite", "rewrite the old values", life => If(life.Has("rotate-storage") && life.IsWritten, Late(life))),
        new("retire-storage", "retire the old storage key", life => If(life.Has("rotate-storage"), Late(life))),
        new("retire-raft", "retire the old raft key", life => If(life.Has("rotate-raft"), Late(life))),
        new("rewrap", "rewrap the keys under the next KEK", life => If(life.Has("restart both-keks"), Late(life))),
        new("repeat", "send the last bootstrap or rotation again", life => If(life.Stage is not "", Strike(life)))
        {
            IsFault = true,
        },
        .. ListKeyChanges().Skip(1).Select(step => new LifeStep(
            $"{step.Name} epoch-0",
            $"{step.Meaning} with the stale epoch 0",
            life => If(life.LastStart.Stage is not "" && step.Rank(life) == 0, Strike(life))) { IsFault = true }),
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
            life => If(first.Rank(life) is not null, life.Stage is "" or "B" ? (isCore ? 0 : 1) : 2))
        { NeedsPair = true };

    private static IEnumerable<LifeStep> ListStarts() => new LifeStep[]
    {
        new(Life.Lone, "start one node", Never),
        new(Life.Groups, "start one node with two Raft groups", Never),
        new(Life.Pair, "start a leader, n1, and a follower, n2; each step ends with two writes", Never),
        new("restart", "kill and restart", _ => 0),
        new("restart raised", "restart with the sidecar's index raised to the snapshot's", AfterSnapshot),
        new("restart rotating", "restart with --encryption-rotate-on-startup", life => Early(life)),
        new("restart alone", "restart the follower without its leader", life => life.Stage is "BSR" ? 0 : 1)
        {
            NeedsPair = true,
        },
        new("restart both-keks", "restart with the next KEK as well", life => If(life.IsWritten, Late(life))),
        new("restart next-kek", "restart with only the next KEK", life => If(life.Has("rewrap"), Late(life))),
        new("retry", "try the same start again", Never),
        new("undo", "restart with the undamaged files", Never),
    }.Select(step => step with { IsStart = true });

    private static IEnumerable<LifeStep> ListFaults()
    {
        yield return Damage("restart wrong-kek", "restart with another KEK", Strike);
        yield return Damage("restart wrong-groups", "restart with a second Raft group", Strike);
        yield return Drop("delete sidecar", "delete the sidecar, and restart", ["enabled"], life => Strike(life) + 1);
        foreach (var flags in ListSubsets([.. Flags.Keys]))
        {
            yield return Drop("restart", "restart", flags, life => life is { IsPair: true, Stage: "" }
                ? (flags is ["enabled"] or [_, _, _] ? 0 : 1)
                : StrikeAnywhere(life));
            yield return Drop(
                "restart rotating", "restart with --encryption-rotate-on-startup and", flags, life => Strike(life) + 2);
        }

        foreach (var parts in ListSubsets(["sidecar", "store", "log"]))
        {
            var (name, words) = (string.Join('+', parts), string.Join(" and ", parts));
            yield return Damage($"delete {name}", $"delete the {words}, and restart", Rank);
            yield return Damage($"old {name}", $"restart with the {words} of step", life => name switch
            {
                "sidecar" when life.World == Life.Lone => If(Rank(life) is not null, 0),
                "sidecar" or "store" or "sidecar+store" or "sidecar+store+log" => Rank(life),
                _ => Rank(life) + 1,
            });

            // A lone node cannot know that its whole disk was replaced.
            int? Rank(Life life) => parts.Length == 3
                ? If(life.IsPair, StrikeAnywhere(life) - 1)
                : If(life.Stage is not "" || parts[0] != "sidecar", StrikeAnywhere(life));
        }
    }

    /// <summary>Lists one sidecar edit for each startup check that restoring an older sidecar cannot trigger.</summary>
    private static IEnumerable<LifeStep> ListEdits() =>
    [
        Edit("torn", "that is cut off", null),
        Edit("torn-tmp", "beside which lies a cut-off temporary copy", null),
        Edit("version-1", "of version 1", file => (file["version"], file["storage_envelope_cutover_index"]) = (1, 0)),
        Edit("version-3", "of version 3", file => file["version"] = 3),
        Edit("raft-cutover-moved", "with a later raft cutover", file => file["raft_envelope_cutover_index"] = 1000),
        Edit("storage-epoch-65534", "at storage epoch 65534", file => Active(file, "storage")?["local_epoch"] = 65534),
        Edit("raft-epoch-65534", "at raft epoch 65534", file => Active(file, "raft")?["local_epoch"] = 65534),
        Edit("active-key-dropped", "without its active storage key", file => Remove(Active(file, "storage"))),
        Edit("raft-key-unset", "that names no active raft key", file => file["active"]?["raft"] = 0),
        Edit("keys-swapped", "with the two active keys exchanged", Swap),
        Edit("retired-epoch-65535", "with an old key at epoch 65535", file => Old(file)?["local_epoch"] = 65535),
        Edit("retired-key-damaged", "with a damaged old key", file => Old(file)?["wrapped"] = new string('A', 80)),
        Edit("retired-key-dropped", "without an old key", file => Remove(Old(file))),

        // Only the life of U-127 takes this step.
        Edit("storage-key-unset", "that names no active storage key", file => file["active"]?["storage"] = 0) with
        {
            Rank = Never,
        },
    ];

    private static LifeStep Damage(string name, string meaning, Func<Life, int?> rank) =>
        new(name, meaning, rank) { IsStart = true, IsFault = true };

    private static LifeStep Drop(string name, string meaning, string[] flags, Func<Life, int?> rank)
    {
        var names = flags.Select(flag => Flags[flag]).ToImmutableArray();
        meaning = $"{meaning} without --{string.Join(", --", names)}";
        return Damage($"{name} without {string.Join('+', flags)}", meaning, rank) with { Without = names };
    }

    private static LifeStep Edit(string name, string meaning, Action<JsonNode>? edit)
    {
        return Damage($"edit {name}", $"restart with a sidecar {meaning}", Rank) with { Edit = edit };

        int? Rank(Life life) => name.StartsWith("retired", StringComparison.Ordinal)
            ? If(life.Has("rotate-storage") || life.Has("rotate-raft"), Strike(life))
            : If(life.Stage is not "", Strike(life));
    }

    private static JsonNode? Active(JsonNode file, string purpose) => file["keys"]?[$"{file["active"]?[purpose]}"];

    private static JsonNode? Old(JsonNode file) => (file["keys"] as JsonObject ?? []).Select(key => key.Value)
        .FirstOrDefault(key => key != Active(file, "storage") && key != Active(file, "raft"));

    private static void Remove(JsonNode? key) => key?.Parent!.AsObject().Remove(key.GetPropertyName());

    private static void Swap(JsonNode file)
    {
        if (Active(file, "storage") is { } storage && Active(file, "raft") is { } raft)
            (storage["wrapped"], raft["wrapped"]) = ($"{raft["wrapped"]}", $"{storage["wrapped"]}");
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
        life is { World: Life.Lone } or { Stage: "BSR" } or { World: Life.Groups, Stage: "BS" } ? 0 : 1;

    /// <summary>
    /// Returns a step's priority: 0 (highest) after the rollout, otherwise 1. Null unless the cluster has one node and
    /// one group.
    /// </summary>
    private static int? Late(Life life) => Alone(life, life.Stage is "BSR" ? 0 : 1);

    /// <summary>
    /// Returns a fault's priority on a single node. Null unless a write precedes it, since elastickv may otherwise fail
    /// to restart regardless of the fault (U-05).
    /// </summary>
    private static int? Strike(Life life) => If(life.IsWritten, Late(life));

    private static int? StrikeAnywhere(Life life) =>
        Strike(life) ?? If(life.IsWritten, life is { IsPair: true, Stage: "BSR" } ? 1 : 2);

    private static int? Joining(Life life) =>
        If(!life.Has("join") && !life.Has("replace"), life.Stage is "BS" or "BSR" ? 0 : 1);

    private static int? AfterSnapshot(Life life) =>
        If(life.Stage is not "" && (life.Has("snapshot") || life.Has("join") || life.Has("replace")), Early(life));
}
