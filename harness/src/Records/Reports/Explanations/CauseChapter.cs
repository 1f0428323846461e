using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Reports.Html;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Explanations;

/// <summary>Writes one cause's Expected, Observed and Proof sections of a bug report.</summary>
/// <param name="heading">The Markdown that begins its headings.</param>
internal sealed class CauseChapter(StringBuilder text, StoredRun run, Cause cause, string heading)
{
    private const int MaxMessage = 2_000;
    private const int MaxCalls = 12;

    public void Append()
    {
        var expected = cause.Expected ?? (cause.First.IsDoubt ? "the check can be completed" : $"this never happens: {cause.What}");
        text.Paragraph($"{heading} Expected").Paragraph(Sentence(expected));
        AppendObserved();
        AppendProof();
    }

    private string Escape(string message) => Markdown.Text(TextLayout.Shorten(RunPaths.Strip(message, run.Folder), MaxMessage));

    private string Sentence(string clause) => $"{Escape(BugReport.Capitalize(clause.TrimEnd('.')))}.";

    private void AppendObserved()
    {
        var time = cause.Time is { } nanoseconds ? string.Create(CultureInfo.InvariantCulture, $"{nanoseconds / 1e9:0.0} s into the run") : null;
        (string Name, string? Value)[] facts =
        [
            ("Nodes", Join(cause.Nodes)),
            ("Keys", Join(cause.Keys)),
            ("First seen", time),
            ("After", cause.After),
            ("Requests in flight", Join(cause.InFlight)),
            ("Consequences", Join(cause.Consequences)),
            ("Violations", cause.Violations.ToString(CultureInfo.InvariantCulture)),
            ("Known issue", cause.Known),
            ("Excused", cause.Explained),
        ];
        var lines = facts.Where(fact => fact.Value is not null).Select(fact => $"- {fact.Name}: {Escape(fact.Value!)}").ToList();
        if (cause.Signature is { } signature)
            lines.Add($"- Signature: {Markdown.Code(TextLayout.Shorten(signature, MaxMessage))}");
        text.Paragraph($"{heading} Observed").Paragraph(Sentence(cause.What)).Paragraph(string.Join('\n', lines));
    }

    private static string? Join(ImmutableArray<string> names) => names.Length switch
    {
        0 => null,
        <= 10 => string.Join(", ", names),
        _ => $"{string.Join(", ", names.Take(8))} and {names.Length - 8} more",
    };

    private void AppendProof()
    {
        var finding = cause.First;
        text.Paragraph($"{heading} Proof").Paragraph(Escape(cause.Proof ?? finding.Message));
        if (!finding.Frames.IsEmpty)
            text.Paragraph(Markdown.Block(finding.Frames));
        if (!cause.Stacks.IsEmpty)
            text.Paragraph(Markdown.Block(cause.Stacks.SelectMany(stack => stack.FormatLines())));
        if (finding.File is { } file)
        {
            var offset = finding.Offset is { } place ? $", offset {place}" : "";
            var capture = finding.Capture is { } label ? $" (disk capture {Markdown.Code(label)})" : "";
            text.Paragraph($"File {Markdown.Code(file)} of {Markdown.Text(finding.Node)}{offset}{capture}.");
        }

        var calls = ProvingCall.All(run.History, finding);
        if (finding.Wrong is { } wrong
            && calls.Find(call => call.Invocation.Index == wrong.Operation || call.Completion?.Index == wrong.Operation)
                is { } holder
            && OperationQuote.Create(holder.Value, wrong) is { Count: > 1 } quote)
        {
            text.Paragraph($"The wrong request is number {quote.Number} of {quote.Count} in `#{wrong.Operation}`: "
                + Escape($"{quote.Request} -> {quote.Reply}"));
        }

        if (calls.Count > 0)
        {
            var shown = ProvingCall.Choose(run.History, finding, MaxCalls);
            text.Append("| history index | sent | completed | client | node | operation | result |\n|---|---|---|---|---|---|---|\n");
            text.Paragraph(string.Join('\n', shown.Select(call => call.FormatRow(Escape))));
        }

        if (calls.Count > MaxCalls)
            text.Paragraph($"The proof has {TextLayout.Count(calls.Count - MaxCalls, "more operation")}.");
        AdminCallExcerpt.Append(text, run, cause);
        if (cause.Time is not null)
            NodeLogExcerpt.Append(text, run, cause);
    }
}
