using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using static Elastickv.Jepsen.Workloads.Lives.ClusterStep;
using static Elastickv.Jepsen.Workloads.Lives.LawfulStep;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Parses the steps of which <see cref="LawfulLives"/> are made: what operators do every day, and what happens to a
/// healthy cluster. None is a fault, so every node must serve after each.
/// </summary>
internal static class LawfulSteps
{
    public const string RecoverName = "recover";

    private const int MaxRotations = 200;

    /// <summary>Returns null if the name is no such step.</summary>
    public static LifeStep? Parse(string name) => name.Split(' ') switch
    {
        [RecoverName] => Create(
            name, "kill and restart every node, read every value, and write", new Recover(new Restart(new()))) with
        {
            Writes = true,
            TriggerName = "restart, write",
        },
        ["compressible"] =>
            Create(name, "wait for compression, and write values that compress from now on", new Compressible()) with
            {
                Writes = true,
            },
        ["lead-each"] => Create(name, "let each node lead, and read every value from it", new LeadEach()),
        ["renew-kek"] => Create(name, "give the key service's key a new version", new RenewKek()),
        [("rolling-restart" or "graceful-restart") and var verb, .. var flag] when flag is [] or ["rotating"] => Create(
            name,
            $"stop each node with SIGTERM, {(verb[0] == 'r' ? "one at a time" : "all at once")}, and start it"
                + (flag is [] ? "" : " with --encryption-rotate-on-startup"),
            new Terminate(IsRolling: verb[0] == 'r', Rotates: flag is not [])),
        ["rotate", var text, "times"] when int.TryParse(text, out var times) && times is > 0 and <= MaxRotations =>
            Create(name, $"rotate both keys {times} times, and write under each", new RotateOften(times)),
        ["repeat", var word] when ParseChange(word) is { } call =>
            CreateRepeat(name, $"send the last {word} again, unchanged", new() { Verb = call.Verb }),
        ["repeat", ("rotate-storage" or "rotate-raft") and var word, "new-id"] => CreateRepeat(
            name,
            $"send the key of the last {word} again, under the next id",
            new() { Verb = ParseChange(word)!.Verb, TakesNewId = true }),
        ["outage", var how, var word] => ParseOutage(name, how, word),
        ["absent", .. var words] => ParseAbsent(name, words),
        ["lag", ("1" or "2") and var group, var word, .. var rest]
            when rest is [] or ["snapshot"] && ParseChange(word) is { } call => Create(
            name,
            $"{GuardSteps.Describe(call.Verb)} and write, while the follower lags in group {group}"
                + (rest is [] ? "" : " and gets the other group as a snapshot"),
            new Lag(group[0] - '0', call, Compacts: rest is not [])),
        _ => null,
    };

    /// <summary>Says how a life must begin to take a step; null if this one can take it.</summary>
    public static string? FindWorld(ClusterStep action, Life life) => action switch
    {
        Outage or RenewKek when life.World != Life.VaultCluster => Life.VaultCluster,
        Lag when life.World != Life.GroupCluster => Life.GroupCluster,
        Absent or Terminate or LeadEach when !life.IsCluster => Life.Cluster,
        _ => null,
    };

    private static KeyCall? ParseChange(string word) =>
        GuardSteps.ParseCall([word]) is { Verb: <= KeyVerb.RotateRaft and var verb } ? new(verb) : null;

    private static LifeStep? ParseOutage(string name, string how, string word)
    {
        var (state, words) = how switch
        {
            "down" => (KeyServiceState.Down, "is down"),
            "denied" => (KeyServiceState.Denied, "denies access"),
            "slow" => (KeyServiceState.Slow, "is slow"),
            _ => (KeyServiceState.Up, ""),
        };
        (ClusterStep? inner, var meaning) = word switch
        {
            "restart-follower" => (new RestartFollower(), "kill and restart the follower"),
            "startup-rotation" =>
                (new RestartFollower(Rotates: true), "make a follower with --encryption-rotate-on-startup the leader"),
            _ => ParseChange(word) is { } call ? ((ClusterStep?)call, GuardSteps.Describe(call.Verb)) : (null, ""),
        };
        return inner is null || state == KeyServiceState.Up ? null : Create(
            name,
            $"{meaning} while the key service {words}"
                + (state == KeyServiceState.Slow ? "" : "; once it is back, start the nodes that have exited"),
            new Outage(state, inner));
    }

    private static LifeStep? ParseAbsent(string name, string[] words)
    {
        var compacts = words is [.., "snapshot"];
        var inner = (compacts ? words[..^1] : words) switch
        {
            [var word] when ParseChange(word) is { } call => Create(word, GuardSteps.Describe(call.Verb), call),
            ["repeat" or "rotate", ..] and var step => Parse(string.Join(' ', step)),
            _ => null,
        };
        return inner is null ? null : Create(
            name,
            $"while the follower is down, {inner.Meaning}{(compacts ? ", and take a snapshot" : "")}; start it",
            new Absent(inner.Action, compacts));
    }

    private static LifeStep CreateRepeat(string name, string meaning, ClusterStep.Repeat repeat) =>
        Create(name, meaning, repeat) with { IsTimed = false };

    private static LifeStep Create(string name, string meaning, ClusterStep action) =>
        new(name, meaning, action, _ => null) { IsTimed = true, ChangesKeys = action is Amid { Inner: KeyCall } };
}
