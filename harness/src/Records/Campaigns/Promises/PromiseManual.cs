namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>Generates the manual's table of design guarantees.</summary>
internal static class PromiseManual
{
    /// <summary>The line in the manual page at which the generated text begins.</summary>
    private const string Marker = "<!-- The rest is generated from the catalogue by `make docs`. Do not edit. -->";

    /// <summary>The planted defect that breaks each promise.</summary>
    public static IEnumerable<string> Defects => PromiseCatalogue.All.Select(promise => promise.Defect);

    /// <summary>Returns the page with its generated part renewed.</summary>
    public static string Update(string page) => page.Split(Marker)[0] + string.Join('\n',
    [
        Marker,
        "",
        "## The promises",
        "",
        "| id | promise | section | planted defect |",
        "|---|---|---|---|",
        .. PromiseCatalogue.All.Select(row => $"| `{row.Id}` | {row.Text}"
            + $"{(row.Limit is null ? "" : $" **Limit:** {row.Limit}")} | {row.Section} | `{row.Defect}` |"),
        "",
        $"## {PromiseCatalogue.UncheckedTitle}",
        "",
        .. PromiseCatalogue.Unchecked.Select(line => $"- {line}"),
        "",
    ]);
}
