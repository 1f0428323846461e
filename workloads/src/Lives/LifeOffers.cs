namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Decides which steps may extend a life, and which node states are equivalent for coverage.
/// </summary>
internal static class LifeOffers
{
    private const int MaxDepth = 18, MaxAfterFault = 3, MaxRetries = 2;

    /// <summary>
    /// Extends a test with a cheap follow-up step that reuses the running nodes. Returns null if there is none.
    /// </summary>
    public static Life? FindFollowUp(Life life) => life switch
    {
        { LeavesRegistrationOpen: true } => life.Then("wait"),
        { IsPair: false } => life.IsWritten ? null : life.Then("write"),
        { Step.Verb: "lead" or "stall" } or { IsFollowerDown: true } or { Step.Name: "restart alone" } => null,
        _ => life.Then("lead"),
    };

    /// <summary>
    /// Lists the lives formed by adding one step. Each comes with its priority tier and a label that
    /// distinguishes it from similar tests.
    /// </summary>
    /// <param name="exit">The signature of the node's exit or refusal; null if it runs.</param>
    public static IEnumerable<(Life Next, int Tier, string Detail)> List(Life life, string? exit) => life switch
    {
        { Depth: >= MaxDepth } or { Step.Verb: "lead" or "stall" or "undo" } or { IsTimed: true } => [],
        _ when life.Depth - life.Fault?.Depth > MaxAfterFault => [],
        _ when exit is not null => ListRecoveries(life).Select(
            step => (life.Then(step), step == "retry" ? 2 : 0, $"{exit} {life.Step.Verb}")),
        { Fault: { } fault } => ListAfterFault(life, fault),
        _ => ListUsual(life).Select(one => one with { Tier = one.Tier == 0 && IsCore(one.Next) ? 0 : one.Tier + 1 }),
    };

    /// <summary>
    /// Lists what a life has done besides the rollout, such as rotations and snapshots. Lower-priority lives
    /// retry steps in each of these states.
    /// </summary>
    public static string[] ListFeatures(Life life)
    {
        var steps = life.ListPrefixes();
        var change = steps.FindLast(one => one.Step.ChangesKeys);
        return
        [
            $"rotated {life.Has(KeyVerb.RotateStorage)} {life.Has(KeyVerb.RotateRaft)}",
            $"epoch {Math.Min(2, steps.Count(one => one is { Step.IsStart: true, HasKeys: true }))}",
            $"snapshot {life.Has("snapshot")} {life.Has("snapshot", change?.Depth ?? 0)}",
            $"process {life.LastStart.Stage} {life.LastStart.Step.Has("rotating")}",
            $"data since {steps.Find(one => one.IsWritten)?.Stage ?? "never"}",
            $"ids {life.Has("bootstrap other-ids")}",
            $"member {life.Has("join")} {life.Has("replace")}",
        ];
    }

    /// <summary>
    /// Checks whether a life has top priority (tier 0). Such lives write in each rollout phase, then take at
    /// most two more steps. Steps that finish a procedure, like KEK rotation, are not counted.
    /// </summary>
    private static bool IsCore(Life next)
    {
        var life = next.Parent!;
        if (life.Phase != (life.World == Life.Groups ? LifePhase.StorageOnly : LifePhase.Encrypted))
            return life.IsWritten && next.Phase != life.Phase && next.Phase != LifePhase.RaftOnly;
        var since = ListChanges(life, life.ListPrefixes().Find(one => one.Phase == life.Phase)!.Depth);
        return life.IsWritten && (since is [] || life.IsFollowerDown
            || next.Step.Name is "retire-storage" or "restart next-kek"
            || (next.Step.Name, life.Step.Name, since.Count) is ("replace", "restart", 1)
            || (life.World == Life.Lone && since.Count == 1));
    }

    /// <summary>Lists what a supervisor or an operator does after an exit.</summary>
    private static IEnumerable<string> ListRecoveries(Life life)
    {
        if (life.ListPrefixes().Count(one => one.Step.Verb == "retry") < MaxRetries)
            yield return "retry";
        if (life.Step is { IsFault: true, Verb: "restart" or "old" or "delete" })
            yield return life.Step.Verb == "restart" ? "restart" : "undo";
    }

    /// <summary>Lists the steps to try on a node that kept running after a fault.</summary>
    private static IEnumerable<(Life, int, string)> ListAfterFault(Life life, Life fault) =>
        from step in LifeSteps.All
        where life.IsWritten && (step.ChangesKeys || step.Name is "restart" or "snapshot")
        where !life.Has(step.Name, fault.Depth) && step.Words.Length == 1 && step.Rank(life) == 0
        let isRollout = life.IsPair && !fault.HasKeys && fault.Step.Verb == "restart" && step.ChangesKeys
        select (life.Then(step), isRollout ? 1 : step.IsStart ? 2 : 3, "");

    private static IEnumerable<(Life Next, int Tier, string Detail)> ListUsual(Life life)
    {
        var isDown = life.IsFollowerDown;
        var missed = isDown ? ListChanges(life, life.ListPrefixes().FindLast(IsStop)!.Depth) : [];
        foreach (var step in LifeSteps.All.Where(CanFollow))
        {
            if (step.Rank(life) is not { } tier)
                continue;
            if (isDown)
                yield return (life.Then(step), step.ChangesKeys ? tier : 0, $"missed {string.Join(' ', missed)}");
            else if (step.Verb != "old")
                yield return (life.Then(step), tier, FindDetail(life, step, tier));
            else
            {
                foreach (var then in life.Parent?.ListPrefixes() ?? [])
                {
                    var lacks = ListChanges(life, then.Depth);
                    if (step.Has("sidecar") && (!then.HasKeys || lacks is [] or ["snapshot"]))
                        continue;
                    var later = Math.Clamp(2 * (lacks.Count - 1), 0, 3) - (lacks is [_, "snapshot"] ? 1 : 0);
                    yield return (life.Then(step, then.Depth), tier + later, string.Join(' ', lacks));
                }
            }
        }

        static bool IsStop(Life one) => one.Step.Verb == "stop-follower";

        bool CanFollow(LifeStep step) => life switch
        {
            { IsPair: false } => !step.NeedsPair,
            { LeavesRegistrationOpen: true } => step.Name == "restart",
            { Step.Name: "restart alone" } => step.Name is "restart" or "old sidecar",
            _ when isDown => step.Name is "restart" or "snapshot" || (step.ChangesKeys && missed is []),
            _ => true,
        };
    }

    private static string FindDetail(Life life, LifeStep step, int tier) => step switch
    {
        // A start replays whatever came after the last write.
        { Name: "restart" or "restart rotating" } when !life.IsWritten => "unwritten",
        { Name: "restart" } when life.World == Life.Lone => life.Parent!.Step.Verb,
        { Name: "restart" } when life.Phase is LifePhase.Encrypted => life.Step.Verb,
        { Verb: "retire-storage" or "retire-raft" } => $"{life.Has("rewrite")} {life.Has("snapshot")}",

        // After a restart, a call carries an epoch other than 0, and so does a member's row in the registry.
        { Name: "replace" } => $"{!life.LastStart.HasKeys}",
        { ChangesKeys: true } when life.World == Life.Lone && tier == 0 => $"{!life.LastStart.HasKeys}",
        _ => "",
    };

    /// <summary>
    /// Lists the distinct kinds of step after step <c>after</c>, alphabetically. Includes only key changes, starts and
    /// snapshots.
    /// </summary>
    private static List<string> ListChanges(Life life, int after) =>
    [
        .. life.ListPrefixes(after)
            .Where(one => one.Step.IsStart || one.Phase != one.Parent!.Phase
                || one.Step.Verb is not ("write" or "wait" or "stop-follower" or "enable-storage" or "enable-raft"))
            .Select(one => one.Step.Has("rotating") ? one.Step.Name : one.Step.Verb)
            .Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal),
    ];
}
