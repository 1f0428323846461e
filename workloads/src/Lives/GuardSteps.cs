using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using static Elastickv.Jepsen.Workloads.Lives.ClusterStep;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Parses the steps that take arguments, of which the rows of <see cref="GuardTable"/> are made.</summary>
internal static class GuardSteps
{
    private const uint NewKey = 9;
    private const int MaxWriters = 10_000, MaxSize = 65_536;

    /// <summary>The words after <c>start</c>.</summary>
    private static readonly Dictionary<string, StartOption> Options = new(StringComparer.Ordinal)
    {
        ["rotating"] =
            new("with --encryption-rotate-on-startup", Amend(flags => flags with { RotatesOnStartup = true })),
        ["compressing"] =
            new("with --encryption-compress", Amend(flags => flags with { Arguments = [$"--{Flags.Compress}"] })),
        ["disabled"] = Without(Flags.Enabled, "enabled"),
        ["no-kek"] = Without(Flags.KekFile, Flags.KekFile),
        ["no-path"] = Without(Flags.SidecarPath, "sidecarPath"),
        ["groups"] = new("with a second Raft group", start => start with { AddsGroup = true }, true, "wrong-groups"),
        ["disk-full"] = new("while no file can grow", Amend(flags => flags with { MaxFileSize = 0 }), IsFault: true),
        ["small-files"] = new(
            "while no file can exceed 1 MB",
            Amend(flags => flags with { MaxFileSize = FileEdits.SmallFileSize }),
            IsFault: true),
    };

    /// <summary>Returns null if the name is no such step.</summary>
    public static LifeStep? Parse(string name) => name.Split(' ') switch
    {
        ["stop"] => Create(name, "kill the node", new Stop()) with { TriggerName = "" },
        ["start", .. var words] when words.All(Options.ContainsKey) => CreateStart(name, words),
        ["repair"] => CreateStart(name, []) is var start && start.Action is Restart usual
            ? start with
            {
                Meaning = "undo the damage, start, and write two values",
                Action = usual with { Repairs = true },
                TriggerName = "undo, write",
            }
            : null,
        [Life.Voters] => CreateVoters(name, "two voters"),
        [Life.VoterGroups] => CreateVoters(name, "two voters with two Raft groups"),
        [Life.ThreeVoters] => CreateVoters(name, "three voters"),
        [Life.Cluster] => CreateVoters(name, "three voters"),
        [Life.GroupCluster] => CreateVoters(name, "three voters with two Raft groups"),
        [Life.VaultCluster] => CreateVoters(name, "three voters whose KEK is in a key service"),
        ["restart-follower"] =>
            Create(name, "kill and restart the follower", new RestartFollower()) with { NeedsPair = true },
        ["hold", ..] and var words => WindowSteps.Parse(words),
        ["fill"] => Create(name, "write a hash with 2,000 fields", new Fill()),
        ["fill", "all"] => Create(name, "write every kind of row in every protocol", new FillAll()),
        ["misname"] => Create(name, "replace the follower by a node n3 that is added as n2", new Join("n3", true), true)
            with
        { NeedsPair = true },
        ["call", .. var words] when ParseCall(words) is { } call =>
            Create(name, Describe(call, words), call, IsMistake(call)) with { TriggerName = string.Join(' ', words) },
        ["lead", "send", .. var verbs] when verbs is not [] && verbs.All(verb => ParseVerb(verb) is not null) => Create(
            name,
            $"make the follower the leader, hold its startup rotation, and meanwhile call {string.Join(", ", verbs)}",
            new Lead([.. verbs.Select(verb => ParseCall([verb])!)]),
            isFault: true) with
        { NeedsPair = true },
        ["no-space", "call" or "start", ..] when Parse(name["no-space ".Length..]) is { IsFault: false } inner =>
            Create(name, $"{inner.Meaning}, while the sidecar's disk is full", new NoSpace(inner.Action), true) with
            {
                Writes = inner.Writes,
                TriggerName = $"sidecar full, {inner.TriggerName}",
            },
        ["read", var which, var trap, .. var words] => ParseRead(name, which, trap, words),
        var words => ParseDamage(words) is var (meaning, edit) && edit is not null
            ? Create(name, meaning, new Damage(edit), isFault: words is not ["kek", "edges" or "link", ..])
            : null,
    };

    public static string Describe(KeyVerb verb) => verb switch
    {
        KeyVerb.Bootstrap => "bootstrap the keys",
        KeyVerb.EnableStorage => "make the storage cutover",
        KeyVerb.EnableRaft => "make the raft cutover",
        KeyVerb.RotateStorage => "rotate the storage key",
        KeyVerb.RotateRaft => "rotate the raft key",
        KeyVerb.RetireStorage => "retire the old storage key",
        KeyVerb.RetireRaft => "retire the old raft key",
        KeyVerb.Rewrap => "rewrap the keys under the next KEK",
        KeyVerb.Register => "register another writer",
        KeyVerb.Add => "add a learner that is absent",
        KeyVerb.Resync => "call ResyncSidecar",
        _ => "call GetSidecarState",
    };

    /// <param name="words">The words from which the call was parsed.</param>
    public static string Describe(KeyCall call, string[] words) =>
        Describe(call.Verb) + (words is [_] ? "" : $", with {string.Join(", ", words[1..])}");

    /// <summary>Parses a verb and its arguments. Returns null if they are no call.</summary>
    public static KeyCall? ParseCall(string[] words)
    {
        if (words is [] || ParseVerb(words[0]) is not { } verb)
            return null;
        var usual = new KeyCall(verb) { Key = verb is KeyVerb.RotateStorage or KeyVerb.RotateRaft ? NewKey : null };
        var call =
            words.Skip(1).Aggregate((KeyCall?)usual, (done, word) => done is null ? null : AddOption(done, word));
        return call is null ? null : call with { Dek = call.Dek ?? call.Key ?? 1, RaftDek = call.RaftDek ?? 2 };
    }

    private static (string Meaning, DiskEdit? Edit) ParseDamage(string[] words) => words switch
    {
        ["kek", .. var how] => ($"replace the KEK file: {string.Join(' ', how)}", FileEdits.ParseKek(how)),
        ["sidecar", var how] => ($"damage the sidecar: {how}", FileEdits.ParseSidecar(how)),
        ["set", var path, var value] => ($"set {path} to {value} in the sidecar", FileEdits.ParseField(path, value)),
        ["spoil", var part, var how] => ($"damage the node's {part}: {how}",
            FileEdits.ParseSpoil(part, how) ?? BitFlips.Parse(part, how)),
        ["entry", var verb, .. var how] when ParseVerb(verb) is { } found =>
            ($"append an entry for {verb} to the log: {string.Join(' ', how)}", PlantedData.ParseEntry(found, how)),
        ["registry", var purpose, var node, var how] =>
            ($"change {node}'s registry row for the {purpose} key: {how}",
                PlantedData.ParseRegistry(purpose, node, how)),
        ["rows"] => ("plant encrypted rows that were changed without the key", PlantedData.Rows),
        ["row", var how] => ($"plant one encrypted row that cannot be read: {how}", PlantedData.ParseRow(how)),
        _ => ("", null),
    };

    /// <summary>Parses <c>read N|check|apply torn|rotated|held STEP [send CALL]</c>.</summary>
    private static LifeStep? ParseRead(string name, string which, string how, string[] words)
    {
        var (first, second) = words is [.. var before, "send", var verb] ? (before, ParseCall([verb])) : (words, null);
        ReadTrap? trap =
            how switch { "torn" => ReadTrap.Torn, "rotated" => ReadTrap.Rotated, "held" => ReadTrap.Held, _ => null };
        if (ReadAim.Parse(which) is not { } aim || trap is null
            || first is not ["call" or "start", ..] || (second is null && first.Length < words.Length)
            || Parse(string.Join(' ', first)) is not { } inner
            || (trap == ReadTrap.Held ? inner.IsStart : second is not null || which is "check" or "apply"))
            return null;
        var meaning = $"{inner.Meaning}, while {aim} of the sidecar is {how}"
            + (second is null ? "" : $"; meanwhile, {Describe(second.Verb)}");
        return Create(name, meaning, new TrapRead(aim, trap.Value, inner.Action, second), isFault: true) with
        {
            Writes = inner.Writes,
            TriggerName = $"read {which} {how}, {inner.TriggerName}",
        };
    }

    private static KeyVerb? ParseVerb(string word) =>
        Enum.GetValues<KeyVerb>().Cast<KeyVerb?>().FirstOrDefault(verb => KeyCall.Spell(verb!.Value) == word);

    private static KeyCall? AddOption(KeyCall call, string word) => word.Split('=') switch
    {
        ["tick"] => call with { AwaitsTimers = true },
        ["who", [_, ..] who] when who.All(char.IsAsciiLetterOrDigit) => call with { Who = who },
        [var name, var text] when uint.TryParse(text, NumberStyles.None, null, out var number) => (name, number) switch
        {
            ("key", _) => call with { Key = number },
            ("epoch", _) => call with { Epoch = number },
            ("dek", _) => call with { Dek = number },
            ("raft-dek", _) => call with { RaftDek = number },
            ("size", <= MaxSize) => call with { Size = (int)number },
            ("raft-size", <= MaxSize) => call with { RaftSize = (int)number },
            ("edges", <= byte.MaxValue) => call with { Edges = (byte)number },
            ("writers", > 0 and <= MaxWriters) => call with { OtherWriters = (int)number - 1 },
            ("group", 1 or 2) => call with { Group = (int)number },
            ("at", <= 2) => call with { Port = (int)number },
            _ => null,
        },
        _ => null,
    };

    /// <summary>A call with only right arguments, or with awkward key bytes, must leave the node running.</summary>
    private static bool IsMistake(KeyCall call) => call.Verb is not (KeyVerb.Resync or KeyVerb.State)
        && (call.Verb == KeyVerb.Add || call with { Edges = null } != ParseCall([KeyCall.Spell(call.Verb)]));

    private static LifeStep CreateStart(string name, string[] words) => Create(
        name,
        string.Join(' ', ["start", .. words.Select(word => Options[word].Meaning)]) + ", and write two values",
        words.Aggregate(new Restart(new StartChange()), (start, word) => Options[word].Apply(start)),
        words.Any(word => Options[word].IsFault)) with
    {
        Writes = true,
        TriggerName =
            string.Join(' ', ["restart", .. words.Select(word => Options[word].TriggerName ?? word)]) + ", write",
    };

    private static LifeStep CreateVoters(string name, string nodes) => new(
        name, $"start {nodes}; n1 leads, and each step ends with two writes", new Restart(new()), _ => null);

    private static LifeStep Create(string name, string meaning, ClusterStep action, bool isFault = false) =>
        new(name, meaning, action, _ => null) { IsFault = isFault, ComparesLeftovers = true };

    private static Func<Restart, Restart> Amend(Func<StartChange, StartChange> change) =>
        start => start with { Change = change(start.Change) };

    private static StartOption Without(string flag, string word) => new(
        $"without --{flag}", Amend(flags => flags with { Without = flags.Without.Add(flag) }), true, $"without {word}");

    private sealed record StartOption(
        string Meaning, Func<Restart, Restart> Apply, bool IsFault = false, string? TriggerName = null);
}
