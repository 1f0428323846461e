using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// A node lifecycle test: a sequence of admin calls, restarts and at most one fault, such as <c>lone, bootstrap,
/// restart</c>. Its properties assume that the node accepted each valid call.
/// </summary>
internal sealed class Life
{
    public const string Lone = "lone", Groups = "groups", Pair = "pair";

    private Life(Life? parent, LifeStep step, int? from)
    {
        (Parent, Step, From) = (parent, step, from);
        (World, Depth) = (parent?.World ?? step.Name, (parent?.Depth ?? -1) + 1);
        Fault = step.IsFault ? this : parent?.Fault;
        Stage = (parent?.Stage ?? "", step.Verb) switch
        {
            ("", "bootstrap") => "B",
            ("B", "enable-storage") => "BS",
            ("B", "enable-raft") when World != Groups => "BR",
            ("BR", "enable-storage") or ("BS", "enable-raft") when World != Groups => "BSR",
            var (same, _) => same,
        };
    }

    public static ImmutableArray<string> Worlds { get; } = [Lone, Pair, Groups];

    /// <summary>This step sequence without its last step; null if it has only the initial start.</summary>
    public Life? Parent { get; }

    public LifeStep Step { get; }

    /// <summary>The number of the earlier step whose files the last step restores; null if it restores none.</summary>
    public int? From { get; }

    /// <summary>The cluster topology (<c>lone</c>, <c>pair</c> or <c>groups</c>), which also names step 0.</summary>
    public string World { get; }

    public int Depth { get; }

    /// <summary>This sequence's steps up to and including its fault; null if it has none.</summary>
    public Life? Fault { get; }

    /// <summary>The rollout's progress: B for the bootstrap, S and R for the storage and raft cutovers.</summary>
    public string Stage { get; }

    public bool IsPair => World == Pair;

    public string LastStep => From is null ? Step.Name : $"{Step.Name} @{From}";

    /// <summary>This sequence's steps up to and including the node's latest start.</summary>
    public Life LastStart => Step.IsStart ? this : Parent!.LastStart;

    /// <summary>Whether the follower of a two-node cluster is currently stopped.</summary>
    public bool IsFollowerDown => Has("stop-follower", after: LastStart.Depth);

    /// <summary>Whether a client write ends the last step. Always true in a two-node cluster.</summary>
    public bool IsWritten => IsPair || Step.Name == "write";

    /// <summary>Whether the last step is a rotation that does not wait for the follower to register.</summary>
    public bool LeavesRegistrationOpen =>
        IsPair && Step.Name == "rotate-storage" && Stage.Contains('S') && !IsFollowerDown;

    /// <exception cref="FormatException">A step is unknown or out of place.</exception>
    public static Life Parse(string text)
    {
        var steps = text.Split(',', StringSplitOptions.TrimEntries);
        return Worlds.Contains(steps[0])
            ? steps.Skip(1).Aggregate(new Life(null, LifeSteps.Find(steps[0]), null), (life, step) => life.Then(step))
            : throw new FormatException(
                $"a life cannot begin with {LifeSyntax.Quote(steps[0])}: use {string.Join(", ", Worlds)}");
    }

    public Life Then(LifeStep step, int? from = null) => new(this, step, from);

    /// <exception cref="FormatException">The step is unknown or out of place.</exception>
    public Life Then(string text)
    {
        var parts = text.Split(" @", 2);
        var step = LifeSteps.Find(parts[0]);
        int? from = int.TryParse(parts[^1], NumberStyles.None, CultureInfo.InvariantCulture, out var at) ? at : null;
        var remedy = step switch
        {
            _ when Worlds.Contains(step.Name) => "begin another life with it",
            { Verb: "old" } when !(from <= Depth) => $"name an earlier step, from @0 to @{Depth}",
            { Verb: not "old" } when parts.Length > 1 => "leave out the @",
            { NeedsPair: true } when !IsPair => $"begin the life with {Pair}",
            { Verb: "undo" } when Fault is null => "put it after a step that deletes or replaces files",
            _ => null,
        };
        return remedy is null
            ? Then(step, from)
            : throw new FormatException($"{LifeSyntax.Quote(text)} does not fit here: {remedy}");
    }

    /// <summary>
    /// Returns this sequence without the intermediate step at <c>depth</c>, or null if that step is the fault.
    /// </summary>
    public Life? Remove(int depth)
    {
        var steps = ListPrefixes();
        return steps[depth].Step.IsFault ? null : steps.Skip(depth + 1).Aggregate(
            steps[depth - 1], (life, next) => life.Then(next.Step, next.From >= depth ? next.From - 1 : next.From));
    }

    /// <summary>Returns this sequence truncated at each step later than step <c>after</c>, shortest first.</summary>
    public List<Life> ListPrefixes(int after = -1)
    {
        var prefixes = new List<Life>();
        for (var life = this; life?.Depth > after; life = life.Parent)
            prefixes.Insert(0, life);
        return prefixes;
    }

    /// <summary>Checks whether any step later than step <c>after</c> has this name or first word.</summary>
    public bool Has(string step, int after = -1) =>
        Depth > after && (Step.Name == step || Step.Verb == step || Parent?.Has(step, after) == true);

    /// <summary>
    /// Formats the steps for matching against known issues' trigger patterns. A step that restores old files also lists
    /// the steps taken since they were saved.
    /// </summary>
    public string FormatForTriggers() => string.Join(", ", ListPrefixes().Select(life => life.From is { } from
        ? $"{life.Step.Name} <{string.Join(' ', life.Parent!.ListPrefixes(from).Select(one => one.Step.Name))}>"
        : life.Step.Name));

    /// <summary>Returns a numbered line in plain words for each step.</summary>
    public IEnumerable<string> Describe() =>
        ListPrefixes().Select(life => $"{life.Depth}. {life.Step.Meaning} {life.From}".TrimEnd());

    public override string ToString() => string.Join(", ", ListPrefixes().Select(life => life.LastStep));
}
