using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>Copies of a run that differ from it in one reply or event.</summary>
internal static class RunEdits
{
    /// <summary>Adds a read of a value that was never sent.</summary>
    public static RunRecord Invent(RunRecord run)
    {
        var added = new RunSketch();
        added.Call((run.History.Max(one => (long?)one.Time) ?? 0) / 1e9, "n1", "read", "o1", value: "77");
        var read = added.Run.History.Select(one => one with { Index = one.Index + run.History.Count, Process = 9999 });
        return run with { History = new([.. run.History, .. read]) };
    }

    public static IEnumerable<(string Name, RunRecord Run)> OfEvidence(RunRecord run) =>
        from entry in run.Timeline.Index()
        where entry.Item.Time > 0
        from edit in new (string Name, RunEvent[] Events)[]
        {
            ("removed", []),
            ("elsewhere", [entry.Item with { Nodes = ["n3"] }]),
            ("later", [entry.Item with { Time = entry.Item.Time + RunSketch.At(12) }]),
        }
        let timeline = run.Timeline.RemoveAt(entry.Index).AddRange(edit.Events).OrderBy(one => one.Time)
        select ($"{entry.Item.Name}-{edit.Name}@{entry.Index}", run with { Timeline = [.. timeline] });
}
