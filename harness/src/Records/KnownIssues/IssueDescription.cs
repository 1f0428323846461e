namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>
/// A bug's row in docs/findings.md, as inline Markdown. Reports carry it, because their reader may lack the manual.
/// </summary>
internal sealed record IssueDescription(string Trigger, string Effect, string Scenario)
{
    private static readonly Lazy<Dictionary<string, IssueDescription>> ByLink = new(Read);

    public static IssueDescription? Find(string link) => ByLink.Value.GetValueOrDefault(link);

    private static Dictionary<string, IssueDescription> Read()
    {
        using var page = new StreamReader(
            typeof(IssueDescription).Assembly.GetManifestResourceStream("manual/findings.md")!);
        var rows = new Dictionary<string, IssueDescription>(StringComparer.Ordinal);
        while (page.ReadLine() is { } line)
        {
            if (line.Trim('|', ' ').Split(" | ") is [var id, var trigger, var effect, var scenario]
                && id.Split('"') is [_, var anchor, _])
                rows[$"docs/findings.md#{anchor}"] = new(trigger, effect, scenario);
        }

        return rows;
    }
}
