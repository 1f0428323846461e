using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>A history with the log and the store of each group, cut from a real run or written by a test.</summary>
internal sealed partial class LoggedRun
{
    public List<Operation> History { get; } = [];

    public List<RunEvent> Timeline { get; } = [];

    public List<Group> Groups { get; init; } = [new([], null, new() { [1] = "n1" })];

    public Func<Operation, ClientRequest> RequestOf { get; init; } = ClientRequest.Of;

    /// <summary>The term of the entries that are added next.</summary>
    public ulong Term { get; set; } = 1;

    public List<string> Gaps { get; } = [];

    public List<DiskImage> Disks { get; } = [];

    public List<LoggedRequest> Log => Groups[0].Requests;

    /// <summary>The entries, rows and operations of a few keys in a run of elastickv d9a031d.</summary>
    public static LoggedRun Read(string name)
    {
        var groups = JsonSerializer.Deserialize<List<Group>>(RealNode.Read($"replays/{name}.json.gz"))!;
        var run = new LoggedRun { Groups = groups };
        run.History.AddRange(ReadHistory(name));
        return run;
    }

    public static List<Operation> ReadHistory(string name)
    {
        using var lines = new MemoryStream(RealNode.Read($"replays/{name}.jsonl.gz"));
        return [.. new HistoryReader(lines, name).ReadAll()];
    }

    /// <summary>Adds concurrent operations, each as "function key value". All succeed, through a follower.</summary>
    public LoggedRun Calls(params string[] calls)
    {
        foreach (var type in new[] { OperationType.Invoke, OperationType.Ok })
        {
            foreach (var (process, words) in calls.Select(call => call.Split(' ', 3)).Index())
            {
                var value = OperationValue.Parse(Word().Replace(words[2], "\"$0\""));
                var isAsked = type == OperationType.Invoke
                    && words[0] is "read" or "incr" or "dequeue" or "receive" or "drain";
                History.Add(new Operation
                {
                    Index = History.Count,
                    Time = History.Count * 1_000_000L,
                    Process = process,
                    Type = type,
                    Function = words[0],
                    Key = words[1] == "-" ? null : words[1],
                    Value = isAsked && value.Count != 1 ? default : type == OperationType.Invoke ? Unanswered(
                        words[0], value) : value,
                    Node = "n2",
                });
            }
        }

        return this;
    }

    /// <summary>Adds an operation that ends with an error and an unknown outcome.</summary>
    public LoggedRun Fails(string call, string error)
    {
        Calls(call);
        History[^1] = History[^1] with { Type = OperationType.Info, Error = error };
        return this;
    }

    public bool ExcusesLastFailure(IssueExplanation explanation)
    {
        var context = CreateContext(explanation);
        explanation.Apply(context);
        return context.History.ApplyTo(context.Run).ExcusedFailures.ContainsKey(History[^1].Index);
    }

    /// <summary>Adds a one-phase entry. A row is "key=value", or only a key for a deletion.</summary>
    public LoggedRun Entry(ulong start, ulong commit, params string[] rows)
    {
        var mutations = rows.Select(row => row.Split('=', 2))
            .Select(row => new Mutation(row[0], row is [_, var value] ? Encoding.Latin1.GetBytes(value) : null))
            .ToList();
        Log.Add(new()
        {
            Index = (ulong)Log.Count + 2,
            Term = Term,
            Start = start,
            Commit = commit,
            Primary = mutations[0].Key,
            Rows = mutations,
        });
        return this;
    }

    /// <summary>Changes the phase of the last entry.</summary>
    public LoggedRun As(RequestPhase phase)
    {
        Log[^1].Phase = phase;
        return this;
    }

    /// <summary>Lists a row as read by the last entry.</summary>
    public LoggedRun Reads(string row)
    {
        Log[^1].Reads.Add(row);
        return this;
    }

    /// <summary>Makes the last entry the retry of an earlier attempt. It stores nothing.</summary>
    public LoggedRun Retries(ulong commit)
    {
        Log[^1].PreviousCommit = commit;
        return this;
    }

    public LoggedRun During(RunSketch events)
    {
        Timeline.AddRange(events.Run.Timeline);
        Disks.AddRange(events.Run.Disks);
        return this;
    }

    public LoggedRun WithoutStores()
    {
        for (var at = 0; at < Groups.Count; at++)
            Groups[at] = Groups[at] with { Store = [] };
        return this;
    }

    /// <summary>Adds a commit that lands below the snapshot of the next.</summary>
    public LoggedRun Race(string[] late, string[] unaware) =>
        Entry(50, 52, "!other=").Entry(50, 51, late).Entry(52, 53, unaware);

    /// <summary>The verdicts without and with an explanation.</summary>
    public (Verdict Before, Verdict After) Check(string model, IssueExplanation explanation) =>
        Check(model, explanation, out _);

    public (Verdict Before, Verdict After) Check(string model, IssueExplanation explanation, out IssueOutcome outcome)
    {
        var checker = CreateChecker(model);
        var context = CreateContext(explanation, checker);
        explanation.Apply(context);
        outcome = context.Outcome;
        var after = CheckAgain(context, checker);
        var isExcused = after.Verdict == Verdict.Invalid && after.Violations.All(context.Excuses);
        return (checker.Check(context.Run, CancellationToken.None).Verdict, isExcused ? Verdict.Valid : after.Verdict);
    }

    /// <summary>The result for the corrected history, with each wrong step as a finding.</summary>
    public static CheckResult CheckAgain(ExplanationContext context, IChecker checker) => IssueExplanation.BlameSteps(
        context.Evidence, checker.Check(context.History.ApplyTo(context.Run), CancellationToken.None), context.Excuses);

    public static ModelChecker CreateChecker(string model) =>
        new(model, model) { Initial = model == "bank-balances" ? 100 : OperationValue.Nil };

    /// <summary>A run whose replay is that of <see cref="Groups"/>.</summary>
    public RunRecord ToRecord()
    {
        var canaries =
            from operation in History
            where operation is { Type: OperationType.Invoke, Function: not FunctionName.Delete }
            from match in CanaryText().Matches(operation.Value.ToString())
            select new Canary(
                "", "", Encoding.Latin1.GetBytes(match.Value), Acked: false)
            { Operation = operation.Index };
        var run = new RunRecord
        {
            History = new History(History),
            Canaries = [.. canaries],
            Timeline = [.. Timeline],
            Nodes = ["n1", "n2"],
            RequestOf = RequestOf,
            Disks = [.. Disks],
        };
        Derived.From(run, inputs: null, () => new LogReplay(Groups.ConvertAll(Replay), Gaps));
        return run;
    }

    public ExplanationContext CreateContext(IssueExplanation explanation, IChecker? checker = null)
    {
        var run = ToRecord();
        var evidence = checker is null
            ? new RunEvidence(run, [], RequestOf, CancellationToken.None)
            : new RunEvidence(run, [checker.Check(run, CancellationToken.None)], RequestOf, CancellationToken.None);
        return new ExplanationContext(evidence, new ExplainedIssue("K-1", "K-1", [explanation]));
    }

    private static OperationValue Unanswered(string function, OperationValue value) => function switch
    {
        "drain" => default,
        "txn" or "script" or "multi" or "command" or "read" => OperationValue.Of([.. value.Items!.Value.Select(step =>
            function != "txn"
                || ReadingCalls.IsRead(step) ? OperationValue.Of([.. step.Items!.Value[..^1], default]) : step)]),
        _ => value,
    };

    /// <summary>Without a recorded store, the first request for each version has written it.</summary>
    private static GroupReplay Replay(Group group)
    {
        group.Requests.ForEach(request => request.Written.Clear());
        var rows = group.Store
            ?? group.Requests.Where(
                request => request is { PreviousCommit: 0, Phase: RequestPhase.OnePhase or RequestPhase.Commit })
            .SelectMany(request => request.Rows, (request, row) => new Stored(row, request.Commit))
            .DistinctBy(stored => (stored.Row.Key, stored.Timestamp));
        var store = new GroupStore("n1", ulong.MaxValue, 0, [.. rows.Select(stored => (stored.Row, stored.Timestamp))]);
        return new GroupReplay(group.Requests, store) { Leaders = group.Leaders };
    }

    [GeneratedRegex(@"CNRY[\w-]+", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex CanaryText();

    [GeneratedRegex(@"\b(?!nil)[A-Za-z][\w.]*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Word();

    internal sealed record Stored(Mutation Row, ulong Timestamp);

    internal sealed record Group(List<LoggedRequest> Requests, List<Stored>? Store, Dictionary<ulong, string> Leaders);
}
