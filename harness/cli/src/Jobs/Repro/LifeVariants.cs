using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Derives from a life that shows a bug the other ways to that bug, which a partial fix leaves open.</summary>
/// <remarks>
/// The bad steps of a life are those from the first to the last that is neither the rollout, a write nor a plain start.
/// They are moved to each phase. Damage strikes both a running and a stopped node, and a bad argument goes to each call
/// that takes it.
/// </remarks>
internal static class LifeVariants
{
    private const string Bootstrap = "bootstrap", Storage = "enable-storage", Raft = "enable-raft", Write = "write";
    private const string RotateStorage = "rotate-storage", RotateRaft = "rotate-raft", RaftPrefix = "raft-";

    private static readonly string[][] Phases =
        [[], [Bootstrap], [Bootstrap, Storage], [Bootstrap, Raft], [Bootstrap, Storage, Raft]];

    /// <summary>Lists each variant up to its last bad step, with the life before its first.</summary>
    public static IEnumerable<(Life Before, Life Bad)> List(Life shown)
    {
        var all = shown.ListPrefixes(after: 0);
        var (first, last) = (all.FindIndex(IsBad), all.FindLastIndex(IsBad));
        if (first < 0)
            return [];
        var isWritten = !shown.IsPair && all[..first].Exists(life => life.Step.Writes);
        return
            from steps in ListForms(all[first..(last + 1)])
            from phase in Phases
            let before = Life.Parse(string.Join(", ", [shown.World, .. phase, .. isWritten ? [Write] : (string[])[]]))
            let bad = TryExtend(before, steps)
            where bad is not null
            select (before, bad);
    }

    /// <summary>Lists the key calls that can follow a life. Null stands for none, and comes first.</summary>
    public static string?[] ListCalls(Life life) =>
        life.HasKeys ? [null, RotateStorage, RotateRaft, Storage, Raft] : [null];

    /// <summary>Follows a life with a key call, the rest of the rollout and a restart, and writes after each.</summary>
    public static Life Continue(Life life, string? call)
    {
        life = (call is null ? life : life.Then(call)).Then(Write);
        (string Step, bool IsTaken)[] rollout =
            [(Bootstrap, life.HasKeys), (Storage, life.EncryptsStorage), (Raft, life.EncryptsLog)];
        var rest = rollout.Where(one => !one.IsTaken).Select(one => one.Step).ToList();
        string[] steps = [.. rest is [] ? rest : rest.Append(Write), "restart", Write];
        return steps.Aggregate(life, (done, step) => done.Then(step));
    }

    private static bool IsBad(Life life) => life.Step.IsFault || life.Step switch
    {
        { Action: KeyCall call } => call is not ({ IsCutover: true } or { Verb: KeyVerb.Bootstrap }),
        { Name: "restart" } => life.HasKeys,
        { Name: var name } => name is not (Write or "stop" or "start"),
    };

    private static IEnumerable<string[]> ListForms(List<Life> bad)
    {
        // Make each @N relative, so that the steps can follow any other life.
        string[] steps = [.. bad.Select(one => one.Step.Name + (one.From is { } at ? $" @{at - one.Depth}" : ""))];
        var damage = bad.TakeWhile(one => one.Step.Action is ClusterStep.Damage).Count();
        if (damage > 0)
            return [steps, ["stop", .. steps[..damage], "start", .. steps[damage..]]];
        return bad[0].Step is { IsFault: true, Action: KeyCall, Verb: "call" }
            ? ListCallsWith(steps[0].Split(' ')).Select(call => (string[])[call, .. steps[1..]]).Prepend(steps)
            : [steps];
    }

    /// <summary>Gives a call's arguments to the calls that take them, for either key.</summary>
    private static IEnumerable<string> ListCallsWith(string[] words)
    {
        var isOfRaft = words.Any(word => word == RotateRaft || word.StartsWith(RaftPrefix, StringComparison.Ordinal));
        var given = words[2..].Select(word => word.Replace(RaftPrefix, "", StringComparison.Ordinal)).ToList();
        if (given.TrueForAll(word => word.Split('=')[0] is "who" or "epoch" or "tick"))
        {
            return new[] { Bootstrap, Storage, Raft, RotateStorage, RotateRaft, "register" }
                .Select(verb => Format(verb, given));
        }

        // The bootstrap gives the storage key the id 1, and the raft key the id 2.
        var mirrored = given.ConvertAll(word => word.Split('=') switch
        {
            [("key" or "dek") and var name, ("1" or "2") and var id] => $"{name}={(id is "1" ? 2 : 1)}",
            _ => word,
        });
        var (storage, raft) = isOfRaft ? (mirrored, given) : (given, mirrored);
        return
        [
            Format(Bootstrap, storage), Format(Bootstrap, raft.ConvertAll(word => RaftPrefix + word)),
            Format(RotateStorage, storage), Format(RotateRaft, raft),
        ];

        static string Format(string verb, List<string> arguments) => string.Join(' ', ["call", verb, .. arguments]);
    }

    /// <summary>Returns null if a step does not fit, as a second bootstrap or a call before the first.</summary>
    private static Life? TryExtend(Life before, string[] steps)
    {
        try
        {
            var life = steps.Aggregate(before, (done, step) => done.Then(step));
            return life.ListPrefixes(after: before.Depth).TrueForAll(one => one.Step.Action is not KeyCall call
                || (call.Verb == KeyVerb.Bootstrap) != one.Parent!.HasKeys)
                ? life
                : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
