namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>
/// A shipped known issue's description in inline Markdown, embedded in reports for readers without the manual.
/// </summary>
internal sealed record IssueDescription(string Harm, string Trigger, string Effect, string Source, string Reproduction)
{
    internal string Text => $"Trigger: {Trigger}. Effect: {Effect}"
        + (Source is "" ? "" : $" Look at {Source}. Reproduction: {Reproduction}.");

    public static IssueDescription? Find(string link) =>
        KnownIssueFile.ShippedIssues.FirstOrDefault(issue => issue.Link == link)
            is { Trigger: { } trigger, Effect: { } effect } listed
            ? new(
                HarmOrder.DescribeHarms(listed),
                trigger,
                effect,
                string.Join(", ", listed.Source.Select(place => $"`{place}`")),
                listed.ReproducedBy is null ? "none" : $"`elastickv-jepsen repro {listed.Id}`")
            : null;
}
