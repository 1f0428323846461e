using System.Collections.Immutable;
using System.Globalization;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// A sequence of admin calls, restarts and at most one fault, written as in <c>lone, bootstrap, restart</c>. Its
/// properties follow from the steps alone, assuming that the node accepted each valid call.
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

    /// <summary>The life without its last step; null for the first start.</summary>
    public Life? Parent { get; }

    public LifeStep Step { get; }

    /// <summary>The number of the step whose files the last step puts back; null for other steps.</summary>
    public int? From { get; }

    /// <summary>The shape of the cluster, which is also the name of step 0.</summary>
    public string World { get; }

    public int Depth { get; }

    /// <summary>The prefix that ends with the fault; null if the node is undamaged.</summary>
    public Life? Fault { get; }

    /// <summary>The rollout's progress: B for the bootstrap, S and R for the storage and raft cutovers.</summary>
    public string Stage { get; }

    public bool IsPair => World == Pair;

    public string LastStep => From is null ? Step.Name : $"{Step.Name} @{From}";

    /// <summary>The prefix that ends with the latest start of the node.</summary>
    public Life LastStart => Step.IsStart ? this : Parent!.LastStart;

    /// <summary>Whether the follower of a pair was stopped and has not been started since.</summary>
    public bool IsFollowerDown => Has("stop-follower", after: LastStart.Depth);

    /// <summary>Whether a client wrote after the last other step. In a pair, every step ends with a write.</summary>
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
            : throw new FormatException($"a life cannot begin with '{steps[0]}': use {string.Join(", ", Worlds)}");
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
        return remedy is null ? Then(step, from) : throw new FormatException($"'{text}' does not fit here: {remedy}");
    }

    /// <summary>Returns the life without one step before the last, or null if that step is its fault.</summary>
    public Life? Remove(int depth)
    {
        var steps = ListPrefixes();
        return steps[depth].Step.IsFault ? null : steps.Skip(depth + 1).Aggregate(
            steps[depth - 1], (life, next) => life.Then(next.Step, next.From >= depth ? next.From - 1 : next.From));
    }

    /// <summary>Returns the prefixes that are longer than a depth, the shortest first.</summary>
    public List<Life> ListPrefixes(int after = -1)
    {
        var prefixes = new List<Life>();
        for (var life = this; life?.Depth > after; life = life.Parent)
            prefixes.Insert(0, life);
        return prefixes;
    }

    /// <summary>Checks whether a step after a depth has this name or first word.</summary>
    public bool Has(string step, int after = -1) =>
        Depth > after && (Step.Name == step || Step.Verb == step || Parent?.Has(step, after) == true);

    /// <summary>Formats the life for the triggers of known issues: old files list the steps that they lack.</summary>
    public string FormatForTriggers() => string.Join(", ", ListPrefixes().Select(life => life.From is { } from
        ? $"{life.Step.Name} <{string.Join(' ', life.Parent!.ListPrefixes(from).Select(one => one.Step.Name))}>"
        : life.Step.Name));

    /// <summary>Returns a numbered line in plain words for each step.</summary>
    public IEnumerable<string> Describe() =>
        ListPrefixes().Select(life => $"{life.Depth}. {life.Step.Meaning} {life.From}".TrimEnd());

    public override string ToString() => string.Join(", ", ListPrefixes().Select(life => life.LastStep));
}
