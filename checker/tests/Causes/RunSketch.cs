using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

/// <summary>Builds a small run of three nodes. Times are in seconds, and operations are added in their order.</summary>
internal sealed class RunSketch
{
    private static readonly ImmutableArray<string> Nodes = ["n1", "n2", "n3"];

    private readonly List<RunEvent> _events = [];
    private readonly List<Operation> _operations = [];
    private readonly List<DiskImage> _disks = [];
    private readonly List<CheckResult> _results = [];

    public RunSketch()
    {
        foreach (var node in Nodes)
            Start(0, node, StartReason.First);
    }

    public RunRecord Run => new()
    {
        History = new History(_operations),
        Nodes = Nodes,
        Timeline = [.. _events.OrderBy(happened => happened.Time)],
        Disks = [.. _disks],
    };

    public static long At(double seconds) => (long)(seconds * 1e9);

    public RunSketch Event(double time, string kind, string name, string? node = null, EventData? data = null)
    {
        _events.Add(new RunEvent(At(time), kind, name, node is null ? [] : [node], null) { Data = data });
        return this;
    }

    public RunSketch Start(double time, string node, string reason = StartReason.Restart) =>
        Event(time, RunEventKind.NodeStart, reason, node, new NodeStarted(StartResult.Ready));

    public RunSketch Refuse(double time, string node, string message, string reason = StartReason.Restart, int code = 1) =>
        Event(time, RunEventKind.NodeStart, reason, node, new NodeStarted(StartResult.Refused) { ExitCode = code, Message = message });

    public RunSketch Exit(double time, string node, params string[] output) =>
        Event(
            time,
            RunEventKind.NodeExit,
            ExitReason.Itself,
            node,
            new NodeExited(output.Length > 1 ? 2 : 1, output[^1]) { Output = [.. output] });

    public RunSketch Fault(double from, double to, string name, string node) =>
        Event(from, RunEventKind.FaultBegin, name, node, new FaultBegan($"f{from}"))
            .Event(to, RunEventKind.FaultEnd, name, node, new FaultEnded($"f{from}", null));

    public RunSketch Log(string node, params string[] lines)
    {
        _disks.Add(new DiskImage(node, CaptureLabel.Final, [DiskFile.Of("node.log", Encoding.UTF8.GetBytes(string.Join('\n', lines)))]));
        return this;
    }

    /// <summary>Adds an invocation and its completion, and returns the index of the completion.</summary>
    public long Call(double time, string node, string function, string? key, string? error = null, string value = "nil")
    {
        var call = new Operation
        {
            Index = _operations.Count,
            Time = At(time),
            Process = _operations.Count,
            Type = OperationType.Invoke,
            Function = function,
            Key = key,
            Node = node,
            Value = OperationValue.Parse(value),
        };
        _operations.Add(call);
        _operations.Add(call with { Index = call.Index + 1, Type = error is null ? OperationType.Ok : OperationType.Fail, Error = error });
        return call.Index + 1;
    }

    public RunSketch Found(string checker, params Finding[] findings)
    {
        _results.Add(new CheckResult(checker, Verdict.Invalid, [.. findings], ImmutableSortedDictionary<string, long>.Empty));
        return this;
    }

    public CheckResult Check(IChecker checker) => checker.Check(Run, CancellationToken.None);

    /// <summary>The causes of the added findings, and of what the timeline and the errors show.</summary>
    public ImmutableArray<Cause> Causes() =>
        CauseFinder.Find(Run, [.. _results, Check(new RefusalChecker()), Check(new AdminChecker()), Check(new PersistentErrorChecker())]);

    public List<string?> Signatures() => [.. Causes().Select(cause => cause.Signature)];
}
