using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.Requests.Admin;

/// <summary>A sequence of cluster steps and admin calls that runs on its own fresh cluster.</summary>
/// <param name="Name">Its section of the table.</param>
/// <param name="IsOptional">Whether it is left out when the time is up.</param>
internal sealed record AdminSequence(string Name, RequestSequence Sequence, bool IsOptional)
{
    public SectionTier Tier => Sequence.Table.Sections[Name].Tier;

    /// <summary>
    /// Builds admin call sequences from a test table. A section beginning with <c>START</c> gets a cluster for each
    /// alternative (<c>any</c>) line. Other sections run where a <c>SEND</c> line includes them, or else on a single
    /// node.
    /// </summary>
    public static List<AdminSequence> List(RequestTable table, SeededRandom random, bool sendsAll = false)
    {
        var named = table.Sections.Values.SelectMany(section => section.Rows)
            .Where(row => row.Operation == AdminRow.Send).SelectMany(AdminRow.ListWords).ToList();
        var all = new List<AdminSequence>();
        foreach (var (name, section) in table.Sections.Where(one => sendsAll || one.Value.Tier < SectionTier.Nightly))
        {
            var starts = section.First is [{ Operation: AdminRow.Start }, ..];
            if (starts && (section.Any is [] || section.Cases is not []))
                Add(name, section.First.Concat(ListCases(table, section)), section.Tier != SectionTier.Core);
            if (starts)
                section.Any.ForEach(row => Add(name, [.. section.First, row, .. section.Last], row.Origin is null));
            else if (!named.Contains(name))
                Add(name, section.Rows.Prepend(new Request(AdminRow.Start, "1 1")), isOptional: false);
        }

        return [.. all.OrderBy(one => one.IsOptional)];

        void Add(string name, IEnumerable<Request> rows, bool isOptional)
        {
            var requests = rows.SelectMany(row => Expand(table, row)).Select(new RequestDraw(table, random).Fill);
            all.Add(new(name, new RequestSequence(table, [.. requests]), isOptional));
        }
    }

    /// <summary>
    /// Concatenates a section's cases for one cluster, repeating those that use <c>${flag}</c> for each flag.
    /// </summary>
    private static IEnumerable<Request> ListCases(RequestTable table, RequestSection section)
    {
        const string Flag = $"${{{RequestTable.Flag}}}";
        return
            from rows in section.Cases.DefaultIfEmpty([])
            let hasFlag = rows.Exists(row => row.Arguments.Contains(Flag, StringComparison.Ordinal))
            from flag in hasFlag ? table.Choices[RequestTable.Flag] : [Flag]
            from row in rows.Concat(section.Last)
            select row with { Arguments = row.Arguments.Replace(Flag, flag, StringComparison.Ordinal) };
    }

    private static IEnumerable<Request> Expand(RequestTable table, Request row) => row.Operation != AdminRow.Send
        ? [row]
        : AdminRow.ListWords(row).SelectMany(name => table.Sections[name].Rows).Where(AdminRow.IsCall)
            .Select(call => call with { Port = row.Port, Origin = call.Origin ?? row.Origin });
}
