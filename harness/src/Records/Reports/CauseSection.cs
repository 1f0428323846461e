using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the summary's failure causes: details for each new one, then one line per known one.</summary>
internal static class CauseSection
{
    private const int MaxCauses = 8;
    private const int MaxNames = 4;

    /// <summary>The maximum message length, enough for a full Go error with its advice.</summary>
    private const int MaxMessage = 1000;

    public static IEnumerable<string> Lines(ImmutableArray<Cause> causes)
    {
        var ordered = causes.OrderBy(IsCovered).ToList();
        var shown = ordered.Where((cause, place) => place < MaxCauses || IsCovered(cause)).ToList();
        for (var i = 0; i < shown.Count; i++)
        {
            var cause = shown[i];
            var count = cause.Violations > 0 ? TextLayout.Count(cause.Violations, "violation") : "unknown";
            yield return PrintableText.Of(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{i + 1}. {cause.What}{Where(cause)}: {count}{Known(cause)}"));
            foreach (var line in IsCovered(cause) ? [] : Details(cause))
                yield return PrintableText.Of($"   {line}");
        }

        var rest = ordered.Skip(MaxCauses).Where(cause => !IsCovered(cause)).ToList();
        if (rest.Count > 0)
            yield return $"and {rest.Count} more in verdict.json: {string.Join(", ", rest.Select(cause => cause.Mechanism))}";
    }

    internal static bool IsCovered(Cause cause) => CauseIdentity.IsCovered(cause);

    private static IEnumerable<string> Details(Cause cause)
    {
        var message = (cause.Proof ?? cause.First.Message).ReplaceLineEndings(" ").Replace('\t', ' ');
        yield return $"first {When(cause)}{(message.Length <= MaxMessage ? message : message[..MaxMessage] + " …")}";
        foreach (var frame in cause.First.Frames)
            yield return $"  in {frame}";
        foreach (var line in cause.Stacks.SelectMany(stack => stack.FormatLines()))
            yield return line;
        if (!cause.InFlight.IsEmpty)
            yield return $"requests in flight: {string.Join("; ", cause.InFlight)}";
        if (!cause.Consequences.IsEmpty)
            yield return $"consequences: {string.Join(", ", cause.Consequences)}";
        if (!cause.NotAccepted.IsEmpty)
            yield return $"not accepted, because the known issue does not list these consequences: {string.Join(", ", cause.NotAccepted)}";
        if (cause.Signature is { } signature)
            yield return $"signature: {signature}";
    }

    private static string Known(Cause cause) => cause.Known is { } issue ? $"; known: {issue}" : "";

    private static string When(Cause cause) =>
        (cause.Time is { } time ? string.Create(CultureInfo.InvariantCulture, $"at {time / 1e9:0.0} s") : "seen")
        + (cause.After is { } after ? $", after {after}: " : ": ");

    private static string Where(Cause cause) => cause.Keys.Length > 0 ? $", {Names(cause.Keys, "keys")}" : cause.Nodes.Length > 0 ? $", {Names(cause.Nodes, "nodes")}" : "";

    private static string Names(ImmutableArray<string> names, string kind) => names.Length <= MaxNames ? string.Join(", ", names) : $"{names.Length} {kind}";
}
