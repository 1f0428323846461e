using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// A sequence of admin calls, restarts and damage, such as <c>lone, bootstrap, restart</c>. Its properties assume that
/// the node accepted each valid call.
/// </summary>
internal sealed class Life
{
    public const string Lone = "lone", Groups = "groups", Pair = "pair";
    public const string Voters = "voters", VoterGroups = "voter-groups", ThreeVoters = "three-voters";
    public const string Cluster = "cluster", GroupCluster = "cluster-groups", VaultCluster = "cluster-vault";

    private string? _text, _triggerText;

    private Life(Life? parent, LifeStep step, int? from)
    {
        (Parent, Step, From) = (parent, step, from);
        (World, Depth) = (parent?.World ?? step.Name, (parent?.Depth ?? -1) + 1);
        Size = parent?.Size ?? step.Action as ClusterStep.Found ?? new(
            World is Lone or Groups ? 1 : World == ThreeVoters || IsCluster ? 3 : 2,
            World is Groups or VoterGroups or GroupCluster ? 2 : 1);
        IsTimed = step.IsTimed || IsCluster || parent?.IsTimed == true;
        Fault = step.IsFault ? this : parent?.Fault;
        IsDamaged = (step.IsFault && !step.IsHarmless) || (parent?.IsDamaged == true && !IsRepair());
        IsStopped = step.Action is ClusterStep.Stop || (parent?.IsStopped == true && !step.IsStart);
        Phase = (parent?.Phase ?? LifePhase.Clear, step.Call?.Verb) switch
        {
            (LifePhase.Clear, KeyVerb.Bootstrap) => LifePhase.Bootstrapped,
            (LifePhase.Bootstrapped, KeyVerb.EnableStorage) => LifePhase.StorageOnly,
            (LifePhase.Bootstrapped, KeyVerb.EnableRaft) when Size.Groups == 1 => LifePhase.RaftOnly,
            (LifePhase.RaftOnly, KeyVerb.EnableStorage) => LifePhase.Encrypted,
            (LifePhase.StorageOnly, KeyVerb.EnableRaft) when Size.Groups == 1 => LifePhase.Encrypted,
            var (same, _) => same,
        };
    }

    /// <summary>The first steps of the lives that are generated.</summary>
    public static ImmutableArray<string> Worlds { get; } = [Lone, Pair, Groups];

    /// <summary>Every first step. The search begins no life with voters.</summary>
    public static ImmutableArray<string> AllWorlds { get; } =
        [.. Worlds, Voters, VoterGroups, ThreeVoters, Cluster, GroupCluster, VaultCluster];

    /// <summary>This step sequence without its last step; null if it has only the initial start.</summary>
    public Life? Parent { get; }

    public LifeStep Step { get; }

    /// <summary>The number of the earlier step whose files the last step restores; null if it restores none.</summary>
    public int? From { get; }

    /// <summary>The cluster topology, such as <c>lone</c> or <c>pair</c>, which also names step 0.</summary>
    public string World { get; }

    public int Depth { get; }

    /// <summary>The numbers of nodes and of Raft groups.</summary>
    public ClusterStep.Found Size { get; }

    /// <summary>This sequence's steps up to and including its last fault; null if it has none.</summary>
    public Life? Fault { get; }

    /// <summary>Whether a fault has struck and has not been repaired, so that the node may refuse to serve.</summary>
    public bool IsDamaged { get; }

    /// <summary>Whether every node has been killed, so that the steps only change the copies of their files.</summary>
    public bool IsStopped { get; }

    /// <summary>Whether timing decides on its keys, rows and replies, so that only its violations count.</summary>
    public bool IsTimed { get; }

    public LifePhase Phase { get; }

    public bool HasKeys => Phase != LifePhase.Clear;

    public bool EncryptsStorage => Phase is LifePhase.StorageOnly or LifePhase.Encrypted;

    public bool EncryptsLog => Phase is LifePhase.RaftOnly or LifePhase.Encrypted;

    /// <summary>The phase as text: B for the bootstrap, S and R for the storage and raft cutovers.</summary>
    public string Stage => (HasKeys ? "B" : "") + (EncryptsStorage ? "S" : "") + (EncryptsLog ? "R" : "");

    /// <summary>Whether the subject has a leader.</summary>
    public bool IsPair => Size.Nodes > 1;

    /// <summary>Whether the nodes are voters that reach each other through proxies.</summary>
    public bool HasVoters => World is Voters or VoterGroups or ThreeVoters || IsCluster;

    /// <summary>Whether it runs on the three voters of <see cref="LawfulLives"/>.</summary>
    public bool IsCluster => World is Cluster or GroupCluster or VaultCluster;

    /// <summary>Whether the values that it writes compress well.</summary>
    public bool Compresses => IsCluster || Has("compressible");

    /// <summary>The cluster and the rollout's progress, as guards.txt writes them.</summary>
    public string PhaseName => World switch
    {
        Groups => "G",
        Pair => "P",
        Voters => "V",
        VoterGroups => "W",
        ThreeVoters or Cluster or GroupCluster or VaultCluster => "T",
        _ => "",
    } + (HasKeys ? Stage : "N");

    /// <summary>The names of the windows, and of the faults that have not been repaired, in order.</summary>
    public ImmutableArray<string> Input =>
    [
        .. (HasVoters ? ListPrefixes().Where(life => life.Step.Action is ClusterStep.Window) : [])
            .Union(Enumerable.Reverse(ListFaults())).Select(fault => fault.Step.Name),
    ];

    /// <summary>Whether the step <c>repair</c> would undo all damage. Planted entries and rows stay.</summary>
    public bool CanBeRepaired => IsDamaged && !Then("repair").IsDamaged && ListFaults().TrueForAll(fault =>
        fault.Step.Edit is null or { Path: not null } or { Ending: not null } or { Parts.IsEmpty: false }
        || fault.Step.Verb is "kek" or "sidecar");

    public string LastStep => From is null ? Step.Name : $"{Step.Name} @{From}";

    /// <summary>This sequence's steps up to and including the node's latest start.</summary>
    public Life LastStart => Step.IsStart ? this : Parent!.LastStart;

    /// <summary>Whether the follower of a two-node cluster is currently stopped.</summary>
    public bool IsFollowerDown => Has("stop-follower", after: LastStart.Depth);

    /// <summary>Whether a client write ends the last step. Always true in a two-node cluster.</summary>
    public bool IsWritten => IsPair || Step.Writes;

    /// <summary>Whether the last step is a rotation that does not wait for the follower to register.</summary>
    public bool LeavesRegistrationOpen =>
        IsPair && !IsCluster && Step.Name == "rotate-storage" && EncryptsStorage && !IsFollowerDown;

    /// <exception cref="FormatException">A step is unknown or out of place.</exception>
    public static Life Parse(string text)
    {
        var steps = text.Split(',', StringSplitOptions.TrimEntries);
        return AllWorlds.Contains(steps[0])
            ? steps.Skip(1).Aggregate(new Life(null, LifeSteps.Find(steps[0]), null), (life, step) => life.Then(step))
            : throw new FormatException(
                $"a life cannot begin with {LifeSyntax.Quote(steps[0])}: use {string.Join(", ", AllWorlds)}");
    }

    /// <summary>Returns null if a step is unknown or out of place.</summary>
    public static Life? TryParse(string text)
    {
        try
        {
            return Parse(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Begins a life on a cluster of voters, as the <c>START</c> of an admin table does.</summary>
    public static Life Begin(ClusterStep.Found size) => new(
        null,
        new($"{size.Nodes} {size.Groups}", $"start {size.Nodes} nodes with {size.Groups} Raft groups", size, _ => null),
        null);

    public Life Then(LifeStep step, int? from = null) => new(this, step, from);

    /// <exception cref="FormatException">The step is unknown or out of place.</exception>
    public Life Then(string text)
    {
        var parts = text.Split(" @", 2);
        var step = LifeSteps.Find(parts[0]);
        int? from = int.TryParse(parts[^1], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var at)
            ? at + (at < 0 ? Depth + 1 : 0)
            : null;
        var remedy = step switch
        {
            _ when AllWorlds.Contains(step.Name) => "begin another life with it",
            { Verb: "old" } when !(from >= 0 && from <= Depth) => $"name an earlier step, from @0 to @{Depth}",
            { Verb: not "old" } when parts.Length > 1 => "leave out the @",
            _ when LawfulSteps.FindWorld(step.Action, this) is { } world => $"begin the life with {world}",
            { Action: ClusterStep.Window or ClusterStep.RestartFollower } when !HasVoters =>
                $"begin the life with {Voters}",
            { NeedsPair: true, Action: not (ClusterStep.Window or ClusterStep.RestartFollower) }
                when !IsPair || HasVoters => $"begin the life with {Pair}",
            { Action: ClusterStep.Window { Operation: KeyCall { Group: > 1 } } }
                or { Action: ClusterStep.Window { Intruder: KeyCall { Group: > 1 } } } when Size.Groups == 1 =>
                $"begin the life with {VoterGroups}",
            { Start.Repairs: true } when Fault is null => "put it after a step that deletes or replaces files",
            { Action: ClusterStep.Damage { Edit.Path: null } } when !IsStopped => "put it after the step stop",
            { Action: not (ClusterStep.Damage or ClusterStep.Stop), IsStart: false } when IsStopped =>
                "put it after the step start",
            { Action: KeyCall call } when call.Group > Size.Groups => $"begin the life with {Groups}",
            _ => null,
        };
        return remedy is null
            ? Then(step, from)
            : throw new FormatException($"{LifeSyntax.Quote(text)} does not fit here: {remedy}");
    }

    /// <summary>Returns this sequence without the step at <c>depth</c>, or null if the others need that step.</summary>
    public Life? Remove(int depth)
    {
        var steps = ListPrefixes();

        // Each try on a cluster takes many seconds, so only the plainer lives are tried.
        return IsCluster || steps[depth] is { Step.IsFault: true } or { IsStopped: true } or { Parent.IsStopped: true }
            ? null
            : steps.Skip(depth + 1).Aggregate(
                steps[depth - 1], (life, next) => life.Then(next.Step, next.From >= depth ? next.From - 1 : next.From));
    }

    /// <summary>
    /// Lists this sequence on one node with one group, and with the usual key ids, where that is another. On a
    /// cluster, lists it with only plain key changes before its last change, and before the one before that.
    /// </summary>
    public IEnumerable<Life> ListPlainer()
    {
        var steps = ListPrefixes(after: 0);
        foreach (var change in steps.Where(life => IsCluster && life.Step.Call is not null).TakeLast(2).Reverse())
        {
            if (Simplify(change.Depth - 1) is var other && $"{other}" != $"{this}")
                yield return other;
        }

        if (World != Lone && !IsCluster
            && steps.TrueForAll(life => life.Step is { NeedsPair: false, Action: not KeyCall { Group: > 1 } }))
        {
            // Each step of a pair ends with a write.
            var start = Parse(IsPair ? $"{Lone}, write" : Lone);
            yield return steps.Aggregate(start, (life, next) => IsPair && !next.IsStopped
                ? life.Then(next.Step, (2 * next.From) + 1).Then("write")
                : life.Then(next.Step, next.From));
        }

        if (Has("bootstrap other-ids"))
            yield return Parse($"{this}".Replace("bootstrap other-ids", "bootstrap", StringComparison.Ordinal));
    }

    /// <summary>Returns this sequence with only plain key changes in place of its first steps.</summary>
    public Life Simplify(int count)
    {
        var steps = ListPrefixes(after: 0);
        return steps.Take(count).Select(life => life.Step.Call).OfType<KeyCall>()
            .Select(call => KeyCall.Spell(call.Verb)).Concat(steps.Skip(count).Select(life => life.LastStep))
            .Aggregate(Parse(World), (life, step) => life.Then(step));
    }

    /// <summary>Returns this sequence truncated at each step later than step <c>after</c>, shortest first.</summary>
    public List<Life> ListPrefixes(int after = -1)
    {
        var prefixes = new List<Life>();
        for (var life = this; life?.Depth > after; life = life.Parent)
            prefixes.Insert(0, life);
        return prefixes;
    }

    /// <summary>Lists the faults that have not been repaired, the latest first.</summary>
    public List<Life> ListFaults() =>
        [.. ListPrefixes().AsEnumerable().Reverse().TakeWhile(life => life.IsDamaged).Where(life => life.Step.IsFault)];

    /// <summary>Checks whether a build is damaged, given the faults that it has shrugged off.</summary>
    public bool IsDamagedUnless(Predicate<Life> isRepelled) =>
        IsDamaged && ListFaults().Exists(fault => !fault.Step.IsHarmless && !isRepelled(fault));

    /// <summary>Checks whether any step later than step <c>after</c> has this name or first word.</summary>
    public bool Has(string step, int after = -1) =>
        Depth > after && (Step.Name == step || Step.Verb == step || Parent?.Has(step, after) == true);

    /// <summary>Checks whether any step is named after this call.</summary>
    public bool Has(KeyVerb call) => Has(KeyCall.Spell(call));

    /// <summary>
    /// Formats the steps for matching against known issues' trigger patterns. A step that restores old files also lists
    /// the steps taken since they were saved.
    /// </summary>
    public string FormatForTriggers() => _triggerText ??= Append(Parent?.FormatForTriggers(), From is { } from
        ? $"{Step.TriggerName} <{string.Join(' ', Parent!.ListPrefixes(from).Select(one => one.Step.Name))}>"
        : Step.TriggerName);

    /// <summary>Returns a numbered line in plain words for each step.</summary>
    public IEnumerable<string> Describe() =>
        ListPrefixes().Select(life => $"{life.Depth}. {life.Step.Meaning} {life.From}".TrimEnd());

    public override string ToString() => _text ??= Append(Parent?.ToString(), LastStep);

    private static string Append(string? steps, string step) =>
        steps is null ? step : step is "" ? steps : $"{steps}, {step}";

    /// <summary>
    /// Checks whether the last step undoes all damage: by putting files back, or by following a start with wrong flags
    /// with a usual one. A wrong call cannot be undone.
    /// </summary>
    private bool IsRepair() => Step.Start is { Retries: false } start && (start.Repairs
        ? Parent!.ListFaults().TrueForAll(fault =>
            fault.Step is { Edit: not null } or { IsStart: true } or { Action: ClusterStep.NoSpace })
        : Parent!.ListFaults() is [{ Step.Start.Edit: null } only]
            && Parent.ListPrefixes(only.Depth).TrueForAll(life => life.Step.Start is { Retries: true }));
}
