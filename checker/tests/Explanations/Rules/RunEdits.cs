using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>Copies of a run that differ from it in one reply, outcome, log entry or event.</summary>
internal static partial class RunEdits
{
    /// <summary>About so many places of a long run get each kind of edit.</summary>
    private const int Places = 6;

    public static RunRecord KeepLog(RunRecord run, RunRecord copy)
    {
        Derived.From(copy, inputs: null, () => Derived.From(run, inputs: null, () => LogReplay.Of(run, default)));
        return copy;
    }

    /// <summary>A reply shows a value that was never sent. A run without any gets a read of one.</summary>
    public static List<(string Name, RunRecord Run)> Invent(RunRecord run)
    {
        var edits = EditReplies(run, "invented", Falsify).ToList();
        var added = new RunSketch();
        added.Call((run.History.Max(one => (long?)one.Time) ?? 0) / 1e9, "n1", "read", "o1", value: "77");
        var read = added.Run.History.Select(one => one with { Index = one.Index + run.History.Count, Process = 9999 });
        return edits.Count > 0 ? edits
            : [("invented", KeepLog(run, run with { History = new([.. run.History, .. read]) }))];
    }

    /// <summary>A reply shows nothing, or one more than it did.</summary>
    public static IEnumerable<(string Name, RunRecord Run)> OfReplies(RunRecord run) =>
    [
        .. EditReplies(run, "empty", reply => reply.IsNumber ? 0 : reply.Count >= 0 ? OperationValue.Parse("[]")
            : default(OperationValue)),
        .. EditReplies(run, "more", reply => reply.Integer + 1
            ?? (reply.Items is [.., var last] all ? OperationValue.Of([.. all, last]) : reply)),
    ];

    public static IEnumerable<(string Name, RunRecord Run)> OfEvidence(Rule rule)
    {
        var run = rule.Create(true);
        var writes = Attempt.Pair(run.History, run.RequestOf ?? ClientRequest.Of)
            .FindAll(one => one.IsOk && one.Request.Writes);
        return
        [
            .. Sample(writes).Select(write => Replace(run, "failed", write.Completion with
            {
                Type = OperationType.Fail,
                Value = write.Invocation.Value,
            })),
            .. rule.Logged is null ? [] : EditLog(rule.Logged),
            .. from entry in run.Timeline.Index()
               where entry.Item.Time > 0
               from edit in new (string Name, RunEvent[] Events)[]
               {
                   ("removed", []),
                   ("elsewhere", [entry.Item with { Nodes = ["n3"] }]),
                   ("later", [entry.Item with { Time = entry.Item.Time + RunSketch.At(12) }]),
               }
               let timeline = run.Timeline.RemoveAt(entry.Index).AddRange(edit.Events).OrderBy(one => one.Time)
               select ($"{entry.Item.Name}-{edit.Name}@{entry.Index}",
                   KeepLog(run, run with { Timeline = [.. timeline] })),
        ];
    }

    private static IEnumerable<T> Sample<T>(List<T> all) =>
        all.Where((_, at) => (all.Count - 1 - at) % Math.Max(1, all.Count / Places) == 0);

    private static OperationValue Falsify(OperationValue reply) => reply switch
    {
        { Items: [{ Text: "error" }, _] } => reply,
        { Items: { } items } => OperationValue.Of([.. items.Select(Falsify)]),
        { Text: { } text } => OperationValue.Of(Value().Replace(text, "${start}Z")),
        _ => reply.Integer + 1_000_003 ?? reply,
    };

    private static (string, RunRecord) Replace(RunRecord run, string name, Operation edited) => (
        $"{name}#{edited.Index}",
        KeepLog(run,
            run with { History = new([.. run.History.Select(one => one.Index == edited.Index ? edited : one)]) }));

    private static IEnumerable<(string Name, RunRecord Run)> EditReplies(
        RunRecord run, string name, Func<OperationValue, OperationValue> edit)
    {
        var edited =
            from attempt in Attempt.Pair(run.History, run.RequestOf ?? ClientRequest.Of)
            where attempt.IsOk
            let value = Edit(attempt.Invocation.Value, attempt.Completion.Value)
            where value != attempt.Completion.Value
            select attempt.Completion with { Value = value };
        return Sample(edited.ToList()).Select(one => Replace(run, name, one));

        // A reply stands where the invocation has nil. A damaged key may have any of its lifetimes.
        OperationValue Edit(OperationValue sent, OperationValue done) => sent.IsNil ? edit(done)
            : sent.Items is [{ Text: not ("TTL" or "PTTL") }, ..] items && items.Length == done.Count
                ? OperationValue.Of([.. items.Select((item, at) => Edit(item, done[at]))])
            : done;
    }

    private static IEnumerable<(string, RunRecord)> EditLog(Func<LoggedRun> create)
    {
        var places = create().Groups.SelectMany((group, id) => group.Requests.Index()
            .Where(one => !one.Item.Rows.TrueForAll(row => row.Key.Contains("other", StringComparison.Ordinal)))
            .Select(one => (id, at: one.Index))).ToList();
        foreach (var (id, at) in Sample(places))
        {
            yield return Edit("no-entry", rows => rows);
            yield return Edit("no-row", rows => [.. rows.Take(1)]);

            (string, RunRecord) Edit(string name, Func<List<Mutation>, List<Mutation>> choose)
            {
                var run = create();
                var (group, request) = (run.Groups[id], run.Groups[id].Requests[at]);
                var keys = choose(request.Rows).ConvertAll(row => row.Key);
                request.Rows.RemoveAll(row => keys.Contains(row.Key));
                group.Requests.RemoveAll(one => one.Rows.Count == 0);
                group.Store?.RemoveAll(one => one.Timestamp == request.Commit && keys.Contains(one.Row.Key));
                return ($"{name}@{id}.{at}", run.ToRecord());
            }
        }
    }

    [GeneratedRegex("(?<start>CNRY|ResourceNot)[^Z]", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Value();
}
