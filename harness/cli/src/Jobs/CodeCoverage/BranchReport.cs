using System.Globalization;

namespace Elastickv.Jepsen.Cli.Jobs.CodeCoverage;

/// <summary>A report of a node's unexecuted branches, by code area and function.</summary>
internal sealed class BranchReport
{
    private readonly ILookup<string?, CoveredLine> _areas;

    public BranchReport(IReadOnlyList<CoveredLine> lines)
    {
        var root = FindRoot(lines);
        _areas = lines.Select(line => line with { File = line.File[root.Length..] })
            .ToLookup(line => CodeAreas.Find(line.File), StringComparer.Ordinal);
    }

    /// <summary>One line of branch coverage per code area.</summary>
    public IEnumerable<string> Totals => CodeAreas.All.Select(area => (Name: area, Lines: _areas[area]))
        .Append((Name: "encryption and Raft", Lines: _areas[CodeAreas.Encryption].Concat(_areas[CodeAreas.Raft])))
        .Where(area => area.Lines.Any())
        .Select(area => FormatTotal(area.Name, area.Lines));

    /// <summary>Lists each area's functions, most missed branches first, then the totals.</summary>
    public IEnumerable<string> Format() => CodeAreas.All
        .SelectMany(area => ListFunctions(_areas[area]) is { Count: > 0 } functions
            ? [$"Not executed: {area}", .. functions, ""]
            : (string[])[])
        .Append("Executed")
        .Concat(Totals.Select(total => $"  {total}"));

    /// <summary>
    /// Returns the files' common folder, which is stripped so that its name cannot affect their code area.
    /// </summary>
    private static string FindRoot(IReadOnlyList<CoveredLine> lines)
    {
        var common = lines.Select(line => line.File).DefaultIfEmpty("")
            .Aggregate((prefix, file) => prefix[..prefix.AsSpan().CommonPrefixLength(file)]);
        return common[..(common.LastIndexOf('/') + 1)];
    }

    private static string FormatTotal(string name, IEnumerable<CoveredLine> lines)
    {
        var (executed, all) = lines.Aggregate(
            (Executed: 0L, All: 0L), (sum, line) => (sum.Executed + line.Executed, sum.All + line.Branches));
        var percent = Math.Floor(1000.0 * executed / Math.Max(1, all)) / 10;
        return string.Create(CultureInfo.InvariantCulture, $"{name}: {percent:0.0} % ({executed} of {all} branches)");
    }

    private static List<string> ListFunctions(IEnumerable<CoveredLine> lines) =>
    [
        .. from function in lines.OrderBy(line => line.File, StringComparer.Ordinal).ThenBy(line => line.Line)
               .GroupBy(line => (line.File, line.Function))
           let all = function.Sum(line => line.Branches)
           let missed = all - function.Sum(line => line.Executed)
           where missed > 0
           orderby missed descending
           let numbers = function.Where(line => line.Executed < line.Branches).Select(line => line.Line).Distinct()
           select string.Create(
               CultureInfo.InvariantCulture,
               $"  {function.Key.File} {function.Key.Function}: {missed} of {all}, line {string.Join(", ", numbers)}"),
    ];
}
