namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>What the reader of a report should do next, with the command for that if there is one.</summary>
internal sealed record Advice(string Text, string? Command)
{
    public string Sentence => $"Next step: {Text}";

    public IEnumerable<string> Lines => Command is null ? [Sentence] : [Sentence, $"     {Command}"];
}
