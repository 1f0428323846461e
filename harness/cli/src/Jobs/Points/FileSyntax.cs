using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>The functions and statements of a source file, reconstructed from its instrumentation points.</summary>
internal sealed class FileSyntax
{
    private readonly List<Point> _points;

    /// <summary>
    /// The functions' line ranges, shortest first so that a function literal precedes its enclosing function.
    /// </summary>
    private readonly List<(string Name, int First, int Last)> _functions;

    public FileSyntax(IEnumerable<Point> points)
    {
        _points = [.. points.OrderBy(point => (point.Site.Line, point.Column))];

        // A table without the ends of functions leaves only their last statements to go by.
        var functions = _points.Exists(point => point.EndLine > point.LastLine)
            ? _points.Where(point => point.IsEntry).Select(point => (point.Function, point.Site.Line, point.EndLine))
            : _points.GroupBy(point => point.Function, StringComparer.Ordinal)
                .Select(own => (own.Key, own.First().Site.Line, own.Max(point => point.LastLine) + 1));
        _functions = [.. functions];
        _functions.Sort((one, other) => (one.Last - one.First).CompareTo(other.Last - other.First));
    }

    /// <summary>Maps each changed line of code to its statements. Lines outside functions have none.</summary>
    public IEnumerable<(int Line, List<Point> Points)> Place(FileChange change) => change.Added
        .Select(line => (Line: line, Points: PlaceAdded(line, change.Shown[line])))
        .Where(one => one.Points.Count > 0 || FileChange.IsCode(change.Shown[one.Line]))
        .Concat(change.Removed.Select(gap => (gap.Key, PlaceRemoved(gap.Key, gap.Value))));

    /// <summary>
    /// Returns the nearest statement above a line that is indented no deeper than that line, or else the function's
    /// first statement.
    /// </summary>
    private static List<Point> FindAbove(List<Point> function, int line, string text)
    {
        var column = text.Length - text.TrimStart().Length + 1;
        var above = function.FindLast(one => one.Site.Line < line && one.Column <= column);
        return above is null ? [.. function.Take(1)] : [above];
    }

    /// <summary>The points of the innermost function that includes two lines.</summary>
    private List<Point> FindFunction(int from, int to)
    {
        var (name, first, last) = _functions.Find(one => one.First <= from && to <= one.Last);
        return _points.FindAll(point => point.Function == name && point.Site.Line >= first && point.Site.Line <= last);
    }

    private List<Point> PlaceAdded(int line, string text)
    {
        var found = _points.FindAll(point => point.Site.Line <= line && line <= point.LastLine);
        if (!FileChange.IsCode(text))
            return found;

        // The first and the last line of a function literal also belong to the statement around it.
        found.AddRange(FindFunction(line - 1, line + 1)
            .Where(point => !point.IsEntry && point.LastLine < line && line <= point.EndLine));
        return found.Count > 0 ? found : FindAbove(FindFunction(line, line), line, text);
    }

    /// <summary>
    /// Attributes deleted lines to their containing statement, the next one in the block, or else the preceding one.
    /// </summary>
    private List<Point> PlaceRemoved(int next, string text)
    {
        var function = FindFunction(next - 1, next);
        var found = function.Find(point => point.Site.Line <= next && !point.IsClause
            && next <= (point.IsEntry ? point.LastLine : point.EndLine));
        return found is null ? FindAbove(function, next, text) : [found];
    }
}
