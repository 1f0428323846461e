using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>An operation from its invocation to what its client learnt.</summary>
/// <param name="Begin">Nanoseconds since the start of the run.</param>
/// <param name="Row">It as a row of a table in Markdown.</param>
internal sealed record ProvingCall(long Begin, string Row)
{
    /// <param name="history">The history.</param>
    /// <param name="index">The index of its invocation or of its completion.</param>
    /// <returns>Null if there is no such operation.</returns>
    public static ProvingCall? Of(History history, long index)
    {
        if (index < 0 || index >= history.Count)
            return null;
        var at = (int)index;
        var process = history[at].Process;
        var begin = at;
        while (begin > 0 && (history[begin].Type != OperationType.Invoke || history[begin].Process != process))
            begin--;
        var end = begin + 1;
        while (end < history.Count && history[end].Process != process)
            end++;
        return New(history[begin], end < history.Count && history[end].Type != OperationType.Invoke ? history[end] : null);
    }

    private static ProvingCall New(Operation invocation, Operation? completion)
    {
        var value = completion?.Type == OperationType.Ok ? completion.Value : invocation.Value;
        var outcome = completion is null
            ? "no answer"
            : $"{completion.Type}".ToLowerInvariant() + (completion.Error is { } error ? $": {error}" : "");
        var operation = Markdown.Text($"{invocation.Function} {invocation.Key} {value}");
        return new ProvingCall(invocation.Time, string.Create(
            CultureInfo.InvariantCulture,
            $"| {invocation.Time / 1e9:0.000} s | {(completion is null ? "" : $"{completion.Time / 1e9:0.000} s")} | {invocation.Process} | {invocation.Node} | {operation} | {Markdown.Text(outcome)} |"));
    }
}
