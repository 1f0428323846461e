using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>An invocation and its completion, cited as evidence for a finding.</summary>
/// <param name="Completion">Null if the history ends first.</param>
internal sealed record ProvingCall(Operation Invocation, Operation? Completion)
{
    private const int MaxText = 300;

    public string? Node => Invocation.Node;

    public bool IsOk => Completion?.Type == OperationType.Ok;

    /// <summary>The value read or written.</summary>
    public OperationValue Value => IsOk ? Completion!.Value : Invocation.Value;

    public string Line => string.Create(
        CultureInfo.InvariantCulture,
        $"{Indices} at {Invocation.Time / 1e9:0.000} s on {Node}: {Request} -> {Outcome}");

    /// <summary>The history indexes of the invocation and completion, since findings may cite either.</summary>
    private string Indices => Completion is null ? $"#{Invocation.Index}" : $"#{Invocation.Index}/{Completion.Index}";

    private string Request => TextLayout.Shorten($"{Invocation.Function} {Invocation.Key} {Value}", MaxText);

    private string Outcome => Completion is null
        ? "no response"
        : $"{Completion.Type}".ToLowerInvariant() + (Completion.Error is { } error ? $": {TextLayout.Shorten(error, MaxText)}" : "");

    /// <summary>The calls that prove a finding, in the order of their invocations.</summary>
    public static List<ProvingCall> All(History history, Finding finding) =>
    [
        .. finding.Operations.Select(index => Of(history, index)).OfType<ProvingCall>()
            .DistinctBy(call => call.Invocation.Index)
            .OrderBy(call => call.Invocation.Time),
    ];

    /// <summary>
    /// Selects up to <c>count</c> of a finding's calls: the anomalous one, then the last to complete.
    /// </summary>
    public static IEnumerable<ProvingCall> Choose(History history, Finding finding, int count)
    {
        var calls = All(history, finding).OrderByDescending(call => (call.Completion ?? call.Invocation).Time).ToList();
        var wrong = StaleReadProof.Find(history, finding)?.Read ?? calls.Find(call => call.Node == finding.Node);
        return calls.OrderBy(call => call != wrong).Take(count).OrderBy(call => call.Invocation.Time);
    }

    /// <summary>Checks whether this call succeeded before the other was invoked.</summary>
    public bool Precedes(ProvingCall other) => IsOk && Completion!.Index < other.Invocation.Index;

    /// <param name="escape">Turns a node's text into that of a cell.</param>
    public string FormatRow(Func<string, string> escape)
    {
        var end = Completion is null ? "" : string.Create(CultureInfo.InvariantCulture, $"{Completion.Time / 1e9:0.000} s");
        return string.Create(
            CultureInfo.InvariantCulture,
            $"| `{Indices}` | {Invocation.Time / 1e9:0.000} s | {end} | {Invocation.Process} | {Node} | {escape(Request)} | {escape(Outcome)} |");
    }

    /// <param name="index">The index of its invocation or of its completion.</param>
    /// <returns>Null if there is no such operation.</returns>
    private static ProvingCall? Of(History history, long index)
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
        return new ProvingCall(history[begin], end < history.Count && history[end].Type != OperationType.Invoke ? history[end] : null);
    }
}
