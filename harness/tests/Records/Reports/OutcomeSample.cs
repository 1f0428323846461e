using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Explanations;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports;

/// <summary>A run with a stale read, and verdicts in which a known issue is accepted.</summary>
internal static class OutcomeSample
{
    private static readonly Finding Twice = new("written-twice", "a value has two versions");

    public static StoredRun Run { get; } = FailedRunSample.Run() with
    {
        History = Sequence("n1 write A", "n1 read A", "n3 write B", "n2 read A"),
    };

    public static RunVerdict OnlyKnown { get; } = new([Result(Verdict.Invalid, Twice)])
    {
        AcceptsKnown = true,
        Remaining = [Result(Verdict.Valid)],
        Causes =
        [
            new Cause("write-twice", "a write took effect twice", Twice, 1)
            {
                Known = "U-03 docs/findings.md#u-03",
                Explained = "It excused 1 of 2 writes.",
            },
        ],
    };

    /// <summary>The proof of the new cause is only among the remaining results.</summary>
    public static RunVerdict WithNewCause => OnlyKnown with
    {
        Remaining = [Result(Verdict.Invalid, StaleRead(Run.History))],
        Causes = OnlyKnown.Causes.Add(
            StaleReadProof.AddTo(new Cause("stale-read", "a stale read", StaleRead(Run.History), 1), Run.History)),
    };

    public static Finding StaleRead(History history) =>
        new("stale-read", "no order") { Operations = [.. history.Select(operation => operation.Index)] };

    public static CheckResult Result(Verdict verdict, params Finding[] findings) =>
        new("durable", verdict, [.. findings], ImmutableSortedDictionary<string, long>.Empty);

    /// <summary>Calls such as <c>n1 write A</c>, one after the other, with an event each second.</summary>
    public static History Sequence(params string[] calls) => new(
    [
        .. from index in Enumerable.Range(0, 2 * calls.Length)
           let words = calls[index / 2].Split(' ')
           select new Operation
           {
               Index = index,
               Time = index * 1_000_000_000L,
               Process = 0,
               Type = index % 2 == 0 ? OperationType.Invoke : OperationType.Ok,
               Node = words[0],
               Function = words[1],
               Key = "r",
               Value = words[2] == "nil" ? OperationValue.Nil : OperationValue.Of(words[2]),
           },
    ]);
}
