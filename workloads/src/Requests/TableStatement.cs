namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>A statement of a table.</summary>
/// <param name="Line">The number of its first line.</param>
/// <param name="Protocol">The protocol named last; empty before the first.</param>
/// <param name="Keyword">Its first word.</param>
/// <param name="Text">The other words.</param>
internal sealed record TableStatement(int Line, string Protocol, string Keyword, string Text)
{
    /// <summary>The rules that say which parts of a reply count.</summary>
    public static readonly string[] Masks =
        ["ignore", "number", "omit", "keys", "shared", "sort", "sort-pairs", "round"];

    /// <summary>The keywords of <see cref="RequestTable.Rules"/> that take a list of names.</summary>
    public static readonly string[] Rules = [.. Masks, "multi", "script", "vary", "keep", "time"];

    private static readonly string[] Keywords =
    [
        "protocol", "section", "route", "let", "pin", "subject", "state", "first", "any", "last", "race", "watch",
        "case", "then", .. Rules,
    ];

    /// <summary>Whether its section has a <c>race</c> or <c>watch</c> row, and so is for dense runs.</summary>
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
