using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Html;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

/// <summary>A run with something of everything that a report shows.</summary>
internal static class PageSample
{
    public const int DiskOffset = 100;

    public static string Write(History history, RunVerdict? verdict = null)
    {
        using var page = new MemoryStream();
        HtmlReport.Write(Run(history), verdict ?? Verdict, page);
        return Encoding.UTF8.GetString(page.ToArray());
    }

    /// <summary>Some operations of six processes on ten keys, made from a seed: reads and writes, of which some fail and some never end.</summary>
    public static History History(int operations, int seed = 7)
    {
        var random = new Random(seed);
        var (events, open, time) = (new List<Operation>(), new Dictionary<int, Operation>(), 1_000_000_000L);
        for (var process = 0; events.Count < 2 * operations; process = (process + 1 + random.Next(3)) % 6)
        {
            time += random.Next(1, 40_000) * 1000L;
            if (open.Remove(process, out var begun))
                events.Add(End(begun, events.Count, time, random));
            else
                events.Add(open[process] = Begin(process, events.Count, time, random));
        }

        return new History(events);
    }

    private static Operation Begin(int process, int index, long time, Random random)
    {
        var isWrite = random.Next(2) == 0;
        return new Operation
        {
            Index = index,
            Time = time,
            Process = process,
            Type = OperationType.Invoke,
            Function = isWrite ? "write" : "read",
            Key = $"r{random.Next(10)}",
            Node = $"n{process % 3 + 1}",
            Value = isWrite ? OperationValue.Of($"CNRY{random.NextInt64():x16}{random.NextInt64():x16}") : OperationValue.Nil,
        };
    }

    private static Operation End(Operation begun, int index, long time, Random random) => random.Next(8) switch
    {
        0 => begun with { Index = index, Time = time, Type = OperationType.Fail, Error = "not sent: connect: ConnectionRefused" },
        _ when begun.Function == "read" => begun with { Index = index, Time = time, Type = OperationType.Ok, Value = OperationValue.Of($"v{random.Next(50)}") },
        _ => begun with { Index = index, Time = time, Type = OperationType.Ok },
    };

    private static Finding Leak { get; } = new("canary-leak", "a value stands in clear") { Node = "n1", Capture = "final", File = "data/n1/x.wal", Offset = DiskOffset, Operations = [3] };

    public static RunVerdict Verdict { get; } = new(
    [
        new CheckResult("linearizable", Checker.Verdicts.Verdict.Invalid, [new Finding("stale-read", "key r1: a stale value was read") { Key = "r1", Operations = [0, 9, 17] }], Counts("keys", 10))
        {
            Explanation = new Explanation("Key r1 is not linearizable.\n"),
        },
        new CheckResult("canary-scan", Checker.Verdicts.Verdict.Invalid, [Leak], Counts("files", 1)),
        new CheckResult("rollout", Checker.Verdicts.Verdict.Unknown, [new Finding("step-not-done", "The step rotate-raft was not done.")], Counts("steps", 6)),
        new CheckResult("durable", Checker.Verdicts.Verdict.Valid, [], Counts("opened-rows-key-1", 12)),
    ])
    {
        Recoveries = [new RecoveryTime("kill", 2_000_000_000, 0.25, Disturbed: false)],
        Causes =
        [
            new Cause("cleartext", "values stand in clear where they must be sealed", Leak, 1)
            {
                Time = 5_000_000_000,
                Known = "U-1",
                Explained = "1 of 9 rows",
                After = "rotate-storage",
                Expected = "no value reaches a disk in clear",
            },
        ],
    };

    private static ImmutableSortedDictionary<string, long> Counts(string name, long count) => ImmutableSortedDictionary<string, long>.Empty.Add(name, count);

    private static StoredRun Run(History history) => new()
    {
        Folder = new RunFolder("/store/rollout/20260822T101112.345Z"),
        Plan = PlanSample.Of(PlanSample.Kill("f1", "n2")),
        History = history,
        TornHistory = false,
        Timeline = [.. PageTimeline.Events],
        Disks = [new DiskImage("n1", "final", [new DiskFile("data/n1/x.wal", 4096, () => new MemoryStream([.. Enumerable.Range(0, 4096).Select(at => (byte)at)]))])],
        Kek = default,
    };
}
