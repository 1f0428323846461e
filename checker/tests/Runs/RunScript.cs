using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

/// <summary>
/// A run of three nodes from clauses such as <c>kill n3 10 20; write n2 15 16 EOF</c>: what, where, from which second
/// to which, and a text. Each request has a key of its own, unless it names one as in <c>write:k</c>.
/// </summary>
internal static class RunScript
{
    public static RunRecord Parse(string script)
    {
        var (sketch, calls, load) = (new RunSketch(), new List<Operation>(), new List<MachineLoad>());
        foreach (var clause in script.Split("; ", StringSplitOptions.RemoveEmptyEntries))
        {
            var words = clause.Split(' ', 5);
            var (from, to) = (ParseSeconds(words[2]), ParseSeconds(words.ElementAtOrDefault(3) ?? words[2]));
            var (begin, end, text) = (RunSketch.At(from), RunSketch.At(to), words.ElementAtOrDefault(4));
            if (words[0] == "load" && words[1].Split('/').Select(ParseSeconds).ToList() is [var cpu, var disk, var own])
                load.Add(new(begin, end, cpu, disk, own));
            else if (AddEvent(sketch, words[0], words[1], from, to, text) is null)
                calls.AddRange(CreateCall(calls.Count, words[0].Split(':'), words[1], (begin, end), text));
        }

        return sketch.Run with
        {
            History = new([.. calls.OrderBy(one => one.Time).Select((one, index) => one with { Index = index })]),
            Load = load.Count == 0 ? [new(0, RunSketch.At(1000), 0, 0, 0)] : [.. load],
            RequestOf = one =>
                ClientRequest.Of(one) with { IsLarge = one.Key == "big", NeedsLeader = one.Key == "raw" },
        };
    }

    /// <summary>Repeats a clause with <c>{0}</c> as the time, and <c>{1}</c> as a second later.</summary>
    public static string Repeat(string clause, int count, double from = 10, double step = 1) => string.Join(
        "; ",
        Enumerable.Range(0, count).Select(at => from + (at * step))
            .Select(time => string.Format(CultureInfo.InvariantCulture, clause, time, time + 1)));

    private static double ParseSeconds(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static RunSketch? AddEvent(RunSketch run, string what, string node, double from, double to, string? text)
    {
        return what switch
        {
            "kill" or "pause" or "disk-full" or "partition" or "upgrade" => run.Fault(from, to, what, node),
            "step" => run.Event(from, RunEventKind.RolloutBegin, node).Event(to, RunEventKind.RolloutEnd, node),
            "phase" => run.Event(from, RunEventKind.Phase, node),
            "end" => run.Event(from, RunEventKind.FinalReads, node),
            "heal" => run.Event(from, RunEventKind.Healed, node),
            "exit" => run.Exit(from, node, text!),
            "damage" => run.Start(from, node, StartReason.SpoiltDisk),
            "replace" => run.Start(from, node, StartReason.Newcomer),
            "group" => Note(new GroupLeaderSeen(2)),
            "voter" => Note(new MembershipChanged(node, MemberRole.Voter, null)),
            "elections-take" => Note(new NodeProfiled(to * 1000, 1)),
            "applied" => Note(new ReplicaObserved(9, 9, 0, 0) { Members = text }),
            "behind" => Note(new ReplicaObserved(5, 9, 0, to - from)),
            _ => Enum.TryParse<RaftChange>(what, out var change) ? Note(new RaftObserved(change, 2)) : null,
        };

        RunSketch Note(EventData data) => run.Event(to, RaftObserved.Kind, what, node, data);
    }

    private static Operation[] CreateCall(
        int id, string[] what, string node, (long Begin, long End) time, string? error)
    {
        var call = new Operation
        {
            Index = 0,
            Time = time.Begin,
            Process = id,
            Type = OperationType.Invoke,
            Function = what[0],
            Key = what is [_, var key] ? (key.Length == 0 ? null : key) : $"k{id}",
            Node = node,
            Value = OperationValue.Parse("1"),
        };
        var failure = Enum.TryParse<Failure>(error, out var typed) ? typed : (Failure?)null;
        var type = error is null ? OperationType.Ok : OperationType.Info;
        return [call, call with { Time = time.End, Type = type, Error = error, RecordedFailure = failure }];
    }
}
