using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports;

/// <summary>A run in which a node was killed and then served a stale read.</summary>
internal static class FailedRunSample
{
    public static Cause StaleRead { get; } =
        new("stale-read", "a stale read", new Finding("stale-read", "r7 went back") { Operations = [1] }, 3)
        {
            Expected = "a read returns the last write",
            Time = 3_000_000_000,
            After = "kill n2",
            Nodes = ["n2"],
            Keys = ["r7"],
        };

    /// <summary>Many causes whose every text is far too long and holds control characters.</summary>
    public static Cause[] Flood()
    {
        var text = $"begin \e[31m\n{string.Concat(Enumerable.Repeat("wörd😀 ", 5_000))}{new string('x', 5_000)} root cause";
        var finding = new Finding("k", text) { Node = "n1", File = "f", Operations = [0, 1], Frames = ["a", "b"] };
        return [.. Enumerable.Repeat(StaleRead with { What = text, First = finding, After = text, Consequences = [text] }, 60)];
    }

    public static RunVerdict Invalid(params Cause[] causes) =>
        new([new CheckResult("c", Verdict.Invalid, [], ImmutableSortedDictionary<string, long>.Empty)
        {
            NotTested = [.. Enumerable.Range(0, 90).Select(number => new Untested(UntestedReason.Avoided, $"fault-{number}", "why"))],
        }])
        {
            Causes = [.. causes],
        };

    public static StoredRun Run(string folder = "/store/run") => new()
    {
        Folder = new RunFolder(folder),
        Plan = PlanSample.Of(),
        History = new History(
        [
            new Operation { Index = 0, Time = 0, Process = 4, Type = OperationType.Invoke, Function = "read", Key = "r7", Node = "n2" },
            new Operation { Index = 1, Time = 9, Process = 4, Type = OperationType.Ok, Function = "read", Key = "r7", Value = OperationValue.Of("old"), Node = "n2" },
        ]),
        TornHistory = false,
        Timeline =
        [
            RunEvent.Of(0, RunEventKind.Note, RunNote.Node, [], new RunSubject("process", "/home/me/elastickv") { IsNamed = true, Commit = "d9a031d" }),
            new RunEvent(1_000_000_000, RunEventKind.RolloutBegin, "bootstrap", [], null),
            new RunEvent(2_000_000_000, RunEventKind.FaultBegin, "kill", ["n2"], "f1"),
            new RunEvent(4_000_000_000, RunEventKind.Capture, "f1-kill", ["n2"], "4 files"),
            new RunEvent(5_000_000_000, RunEventKind.FaultBegin, "pause", ["n3"], "f2"),
        ],
        Disks = [],
        Kek = default,
    };
}
