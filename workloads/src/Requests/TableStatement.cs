namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>One logical line of a request table, split into its keyword and the remaining text.</summary>
/// <param name="Line">The number of its first line.</param>
/// <param name="Protocol">The protocol named last; empty before the first.</param>
internal sealed record TableStatement(int Line, string Protocol, string Keyword, string Text)
{
    /// <summary>The keywords of the rules that normalize replies before comparison.</summary>
    public static readonly string[] Masks =
        ["ignore", "number", "omit", "keys", "shared", "sort", "sort-pairs", "round"];

    /// <summary>The keywords of <see cref="RequestTable.Rules"/> that take a list of names.</summary>
    public static readonly string[] Rules = [.. Masks, "multi", "script", "vary", "keep", "time"];

    private static readonly string[] Keywords =
    [
        "protocol", "section", "route", "let", "pin", "subject", "state", "first", "any", "last", "race", "watch",
        "case", "then", .. Rules,
    ];

    /// <summary>
    /// Whether the statement's section contains <c>race</c> or <c>watch</c> lines, and so defines racing pairs.
    /// </summary>
    public bool IsAmongRaces { get; private init; }

    public bool HasKeyword => Keywords.Contains(Keyword);

    public static List<TableStatement> ReadAll(string table)
    {
        var (sections, protocol) = (new List<List<TableStatement>>(), "");
        foreach (var (number, line) in TableLines.Read(table, Keywords.Contains))
        {
            var (keyword, text) = TableReader.SplitWord(line);
            protocol = keyword == "protocol" ? text.ToLowerInvariant() : protocol;
            if (keyword is "protocol" or "section" || sections.Count == 0)
                sections.Add([]);
            sections[^1].Add(new(number, protocol, keyword, text));
        }

        return
        [
            .. from section in sections
               let hasRaces = section[0].Keyword == "section" && section.Exists(one => one.Keyword is "race" or "watch")
               from statement in section
               select statement with { IsAmongRaces = hasRaces },
        ];
    }
}
