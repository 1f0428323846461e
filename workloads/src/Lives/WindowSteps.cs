using static Elastickv.Jepsen.Workloads.Lives.ClusterStep;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Parses <c>hold HOLD OPERATION [send INTRUDER]</c>, which intrudes on an open operation.</summary>
internal static class WindowSteps
{
    /// <summary>Returns null if the words are no such step.</summary>
    public static LifeStep? Parse(string[] words)
    {
        var split = Array.IndexOf(words, "send") is >= 0 and var at ? at : words.Length;
        if (words[..split] is not ["hold", var name, .. var operation]
            || Enum.GetValues<Hold>().Where(one => $"{one}".Equals(name, StringComparison.OrdinalIgnoreCase)).ToList()
                is not [var hold]
            || ParseOperation(new(hold, new Idle(), new Idle()), operation) is not var (window, what)
            || ParseIntruder(words[split..]) is not var (intruder, meanwhile)
            || (window.Operation is RestartFollower restart
                && !(restart.Rotates ? hold is Hold.Append : hold is Hold.Request or Hold.Reply))
            || (intruder is Reelect && (hold, window.Operation) is not (Hold.Append, KeyCall)))
            return null;
        var meaning = $"{what}; {Describe(hold)}; meanwhile, {meanwhile}; release it";
        return new(string.Join(' ', words), meaning, window with { Intruder = intruder }, _ => null)
        {
            IsFault = true,
            IsHarmless = true,
            NeedsPair = true,
            TriggerName = string.Join(' ', intruder is Reelect ? [.. words[..^1], "kill"] : words),
        };
    }

    private static (Window Window, string Meaning)? ParseOperation(Window window, string[] words) => words switch
    {
        ["restart-follower"] => (window with { Operation = new RestartFollower() }, "kill and restart the follower"),
        ["startup-rotation"] => (
            window with { Operation = new RestartFollower(Rotates: true) },
            "restart the follower with --encryption-rotate-on-startup, and make it the leader"),
        ["expiring", .. var rest] when GuardSteps.ParseCall(rest) is { } call => (
            window with { Operation = call, Expires = true },
            $"{GuardSteps.Describe(call, rest)}, with a deadline that passes"),
        ["unregistered", .. var rest] when GuardSteps.ParseCall(rest) is { } call => (
            window with { Operation = call, IsUnregistered = true },
            $"rotate the storage key in the follower's name, and at once {GuardSteps.Describe(call, rest)}"),
        _ when GuardSteps.ParseCall(words) is { } call =>
            (window with { Operation = call }, GuardSteps.Describe(call, words)),
        _ => null,
    };

    private static (ClusterStep Step, string Meaning)? ParseIntruder(string[] words) => words switch
    {
        [] => (new Idle(), "let the nodes' timers run"),
        [_, "clients"] => (new Clients(), "send writes and queries to each node, and each key change to the follower"),
        [_, "rewrite"] => (new Rewrite(), "rewrite the follower's old values"),
        [_, "transfer"] => (new Lead([]), "hand the leadership to the follower"),
        [_, "kill"] => (new KillLeader(), "kill and restart the leader"),
        [_, "election"] => (new Reelect(), "kill and restart the leader, and ask it for its keys once it leads again"),
        [_, .. var rest] when GuardSteps.ParseCall(rest) is { } call => (call, GuardSteps.Describe(call, rest)),
        _ => null,
    };

    private static string Describe(Hold hold) => hold switch
    {
        Hold.Pause => "hold that by pausing the followers",
        Hold.Fanout => "hold the leader's request for capabilities",
        Hold.Append => "hold that entry before its commit",
        Hold.Apply => "hold that entry before the leader applies it",
        Hold.Request => "hold the follower's request to register",
        _ => "hold the reply to the follower's registration",
    };
}
