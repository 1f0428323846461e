using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Reports;
using Line = Elastickv.Jepsen.Harness.Records.Reports.StateDiagram.Line;
using Value = Elastickv.Jepsen.Harness.Records.Reports.StateDiagram.Value;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>Lays out a life: each node's keys, epochs and cutovers after each step in both builds.</summary>
internal static class LifeDiagram
{
    public const string Violations = "violations";

    private const int MaxFacts = 3;

    /// <summary>Returns null if the difference has no frames.</summary>
    public static StateDiagram? Create(TwinDifference difference, TwinReport report)
    {
        var frames = difference.Frames;
        if (frames.IsEmpty)
            return null;
        var hasBase = frames.Any(frame => frame.Base is not null);
        var (marked, mark) = FindMark(frames);
        var rows = frames.Select((frame, at) =>
        {
            var before = at == 0 ? null : frames[at - 1];
            var fields = ChooseFields(frame, at == frames.Length - 1 ? difference.Operation : Violations);
            var own = Describe(frame.Candidate, before?.Candidate, frame.Base, fields);
            var old = frame.Base is null ? [] : Describe(frame.Base, before?.Base, frame.Candidate, fields);
            return new StateDiagram.Row(
                $"{at}. {frame.Step}", hasBase ? [old, own] : [own], at == marked ? mark : null);
        });
        return new(hasBase ? [report.Baseline, report.Candidate] : [report.Candidate], [.. rows]);
    }

    private static (int Step, string Text) FindMark(ImmutableArray<LifeFrame> frames) =>
        frames.ToList().FindIndex(Differs) is >= 0 and var first ? (first, "first difference")
        : frames.ToList().FindIndex(frame => ListFacts(frame.Candidate, Violations).Any()) is >= 0 and var failed
            ? (failed, "first violation")
            : (frames.Length - 1, "last step");

    private static bool Differs(LifeFrame frame) =>
        frame.Base is { } old && !ListAll(old).SetEquals(ListAll(frame.Candidate));

    /// <summary>
    /// Chooses the observations to show: violations, the reported field, and those on which the builds disagree. A node
    /// that has stopped lacks most fields, which is no news.
    /// </summary>
    private static List<string> ChooseFields(LifeFrame frame, string reported)
    {
        var disputed =
            from field in frame.Candidate.Facts
            where frame.Base is not null && !field.Value.IsEmpty
                && !ListFacts(frame.Base, field.Key).SequenceEqual(field.Value, StringComparer.Ordinal)
            select field.Key;
        return [.. disputed.Prepend(reported).Prepend(Violations).Distinct(StringComparer.Ordinal)];
    }

    private static ImmutableArray<Line> Describe(LifeSide side, LifeSide? before, LifeSide? other, List<string> fields)
    {
        var (earlier, others) = (before is null ? null : ListAll(before), other is null ? null : ListAll(other));
        var nodes = side.Nodes
            .Select(node => new Line(node.Id, [.. ListValues(node).Select(one => Mark(node.Id, one))]));
        var facts = fields.Select(name => new Line(name,
        [
            .. ListFacts(side, name)
                .Select(fact => Mark(name, new(fact, name == Violations ? Tone.Bad : Tone.Plain)))
                .OrderByDescending(value => value.Differs)
                .Take(MaxFacts)
                .Select(value => value with { Text = TwinDifference.Shorten(value.Text) }),
        ]));
        return [.. nodes, .. facts.Where(line => !line.Values.IsEmpty)];

        Value Mark(string name, Value value) => value with
        {
            IsNew = earlier?.Contains((name, value.Text)) == false,
            Differs = others?.Contains((name, value.Text)) == false,
        };
    }

    private static IEnumerable<Value> ListValues(NodeKeys node)
    {
        if (!node.Runs)
            yield return new("not running", Tone.Warning);
        var keys = node.Epochs.Keys.Union([node.ActiveStorage, node.ActiveRaft])
            .Where(key => key != 0).Order().ToList();
        if (keys is [])
            yield return new("no keys");
        foreach (var key in keys)
        {
            var role = key == node.ActiveStorage ? "storage" : key == node.ActiveRaft ? "raft" : "inactive";
            yield return new($"{role} key {key}{(node.Epochs.TryGetValue(key, out var at) ? $", epoch {at}" : "")}");
        }

        if (node.StorageCutover)
            yield return new("storage cutover", Tone.Good);
        if (node.RaftCutover)
            yield return new("raft cutover", Tone.Good);
    }

    private static ImmutableArray<string> ListFacts(LifeSide side, string name) =>
        side.Facts.TryGetValue(name, out var facts) ? facts : [];

    private static HashSet<(string Name, string Text)> ListAll(LifeSide side) =>
    [
        .. side.Nodes.SelectMany(ListValues, (node, value) => (node.Id, value.Text)),
        .. side.Facts.SelectMany(field => field.Value, (field, fact) => (field.Key, fact)),
    ];
}
