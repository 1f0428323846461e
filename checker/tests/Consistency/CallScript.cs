using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency;

/// <summary>
/// A history in a line: calls like <c>add 1; read [1]</c>, one after the other, so that they are #1, #3, #5 and so on, by the processes 0, 1, 2.
/// In full a call is <c>process:function/key asked -> answered @from-to</c>, with milliseconds; <c>function?</c> has an unknown outcome and <c>function!</c> failed.
/// </summary>
internal static class CallScript
{
    public const long Millisecond = 1_000_000;

    public static List<Operation> Events(string history) =>
        [.. history.Split("; ", StringSplitOptions.RemoveEmptyEntries).SelectMany(EventsOf).OrderBy(one => one.Time).Select((one, index) => one with { Index = index })];

    public static CallTable Calls(string history) => CallTable.Pair(Events(history));

    public static CheckResult Check(string model, string history, CheckRequest? request = null, CancellationToken cancellationToken = default)
    {
        var check = HistoryModelCatalogue.Find(model)!.Begin(request ?? new CheckRequest { ClocksUntil = long.MaxValue });
        Events(history).ForEach(check.Add);
        return check.Decide(SearchLimits.Default, cancellationToken).Result;
    }

    /// <summary>The kinds of the findings, each with the operations that prove it.</summary>
    public static string Found(string model, string history) => string.Join(", ", Check(model, history).Findings.Select(Head));

    /// <summary>The same of the first finding, with its message.</summary>
    public static string Told(string model, string history) => Check(model, history).Findings is [var first, ..] ? $"{Head(first)}: {first.Message}" : "";

    public static string Counted(string model, string history) => string.Join(", ", Check(model, history).Looked.Select(count => $"{count.Key} {count.Value}"));

    private static string Head(Finding finding) => finding.Kind + string.Concat(finding.Operations.Select(operation => $" #{operation}"));

    private static Operation[] EventsOf(string call, int number)
    {
        var (untimed, span) = Cut(call, " @");
        var (head, values) = Cut(untimed, " ");
        var (asked, answered) = Cut(values ?? "nil", " -> ");
        var (action, key) = Cut(head, "/");
        var (process, function) = Cut(action, ":") is (var who, { } what) ? (Number(who), what) : (number, action);
        var (from, to) = span?.Split('-') is [var start, var end] ? (Number(start), Number(end)) : (2 * number, (2 * number) + 1);
        var invocation = new Operation
        {
            Index = 0,
            Time = from * Millisecond,
            Process = process,
            Type = OperationType.Invoke,
            Function = function.TrimEnd('?', '!'),
            Key = key,
            Value = function is FunctionName.Read && answered is null ? OperationValue.Nil : OperationValue.Parse(asked),
        };
        var outcome = function[^1] switch { '?' => OperationType.Info, '!' => OperationType.Fail, _ => OperationType.Ok };
        return [invocation, invocation with { Time = to * Millisecond, Type = outcome, Value = OperationValue.Parse(answered ?? asked) }];
    }

    private static (string Before, string? After) Cut(string text, string mark) => text.Split(mark, 2) is [var before, var after] ? (before, after) : (text, null);

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
