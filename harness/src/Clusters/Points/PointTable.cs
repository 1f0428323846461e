using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>The points of an instrumented build, as the build itself lists them.</summary>
internal sealed class PointTable
{
    private const int Columns = 6;

    /// <summary>A cache of tables by digest, since many runs use the same one or two builds.</summary>
    private static readonly ConcurrentDictionary<string, PointTable> Loaded = new(StringComparer.Ordinal);

    private readonly ILookup<string, Point> _byName;

    /// <exception cref="FormatException">A row is malformed.</exception>
    public PointTable(string text)
    {
        Digest = Hash(text);
        var rows = text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select((row, id) => Parse(id, row));
        Points = [.. rows.GroupBy(point => point.Site.Name, StringComparer.Ordinal).SelectMany(Number).OrderBy(Id)];
        DiskCalls = Points.RemoveAll(point => !point.IsDiskCall);
        _byName = Points
            .SelectMany(point => new[] { (Name: point.Site.Name, point), (Name: point.Function, point) })
            .ToLookup(entry => entry.Name, entry => entry.point, StringComparer.Ordinal);

        static int Id(Point point) => point.Id;
    }

    public string Digest { get; }

    public ImmutableArray<Point> Points { get; }

    public ImmutableArray<Point> DiskCalls { get; }

    /// <summary>Loads and caches a build's point table. Returns null for an uninstrumented build.</summary>
    /// <param name="digest">The digest that the build printed.</param>
    /// <param name="program">The binary or image, for the message.</param>
    /// <param name="print">Lets the build print its table.</param>
    /// <exception cref="ClusterException">The table does not match the digest.</exception>
    public static async Task<PointTable?> LoadAsync(string? digest, string program, Func<Task<CommandResult>> print)
    {
        if (digest is null)
            return null;
        if (Loaded.TryGetValue(digest, out var known))
            return known;

        // A wrapper script or Go's runtime may add lines of its own.
        var rows = (await print()).Output.Split('\n').Where(line => line.Count(c => c == '\t') == Columns - 1);
        var text = string.Concat(rows.Select(row => $"{row}\n"));
        return Hash(text) == digest
            ? Loaded.GetOrAdd(digest, new PointTable(text))
            : throw new ClusterException($"{program} has a stale table of points: {PointProtocol.Remedy} again");
    }

    public static string HashLine(string line) => Hash(line.Trim(' ', '\t', '\r'))[..8];

    /// <summary>
    /// Finds the instrumentation points named by <c>FILE:FUNCTION:LABEL</c>, <c>FILE:FUNCTION</c> or <c>FILE:LINE</c>.
    /// </summary>
    public ImmutableArray<Point> Find(string name) =>
        name.Split(':') is [var file, var number] && int.TryParse(number, CultureInfo.InvariantCulture, out var line)
            ? Points.RemoveAll(point => point.Site.Line != line || point.Site.File != file)
            : [.. _byName[name]];

    /// <summary>Finds points by name, falling back to the whole function if this build lacks the statement.</summary>
    public ImmutableArray<Point> FindNear(string name) =>
        Find(name) is { IsEmpty: false } found ? found : [.. _byName[name[..Math.Max(0, name.LastIndexOf(':'))]]];

    /// <summary>The point at which a process killed itself; null if it ended otherwise.</summary>
    public Point? FindKill(NodeExit? exit) =>
        int.TryParse(PointProtocol.FindKill(exit), CultureInfo.InvariantCulture, out var id)
            ? Points.ElementAtOrDefault(id)
            : null;

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private static Point Parse(int id, string row)
    {
        if (row.Split('\t') is not [var file, var function, var label, var tags, var range, var hash]
            || range.Split('.', ',') is not [var first, var column, var last, _])
            throw new FormatException($"not a point: {row}");
        var site = new PointSite($"{file}:{function}:{label}", file, int.Parse(first, CultureInfo.InvariantCulture));
        var end = Array.Find(tags.Split(','), tag => tag.StartsWith("end=", StringComparison.Ordinal))?[4..] ?? last;
        return new Point(id, site, $"{file}:{function}", int.Parse(last, CultureInfo.InvariantCulture), range, hash)
        {
            IsEntry = label == "entry",
            IsClause = label == "case",
            Column = int.Parse(column, CultureInfo.InvariantCulture),
            EndLine = int.Parse(end, CultureInfo.InvariantCulture),
            IsDiskCall = tags.Split(',').Contains("disk", StringComparer.Ordinal),
            HandlesError = tags.Split(',').Contains("onerror", StringComparer.Ordinal),
        };
    }

    /// <summary>Appends <c>#2</c>, <c>#3</c> and so on to points with the same name, in line order.</summary>
    private static IEnumerable<Point> Number(IEnumerable<Point> alike) => alike
        .OrderBy(point => point.Site.Line)
        .Select((point, index) =>
            index == 0 ? point : point with { Site = point.Site with { Name = $"{point.Site.Name}#{index + 1}" } });
}
