using System.Buffers.Binary;
using System.Text;
using Elastickv.Jepsen.Checker.Explanations.Replay;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>Tells after which requests the rows of one Redis key formed no value that Redis can have.</summary>
internal sealed class KeyShapes
{
    private const int TwoTypes = 1, WrongSize = 2, MisplacedItem = 4, WrongScores = 8, Number = sizeof(long);

    /// <summary>The first match counts. A blob is a type of its own, since it hides the rows of its type.</summary>
    private static readonly (string Prefix, string Type, Part Part)[] Layouts =
    [
        ("!redis|str|", "string", Part.Whole), ("!redis|zset|", "zset blob", Part.Whole),
        ("!redis|hash|", "hash blob", Part.Whole), ("!redis|set|", "set blob", Part.Whole),
        ("!lst|meta|d|", "list", Part.Delta), ("!lst|meta|", "list", Part.Header), ("!lst|itm|", "list", Part.Element),
        ("!hs|meta|d|", "hash", Part.Delta), ("!hs|meta|", "hash", Part.Header), ("!hs|fld|", "hash", Part.Element),
        ("!st|meta|d|", "set", Part.Delta), ("!st|meta|", "set", Part.Header), ("!st|mem|", "set", Part.Element),
        ("!zs|meta|d|", "zset", Part.Delta), ("!zs|meta|", "zset", Part.Header), ("!zs|mem|", "zset", Part.Element),
        ("!zs|scr|", "zset", Part.Score),
        ("!stream|meta|", "stream", Part.Header), ("!stream|ent", "stream", Part.Element),
    ];

    private readonly List<Shape> _shapes = [];

    /// <param name="versions">Those of the key in one Raft group, in log order.</param>
    public KeyShapes(IEnumerable<RowVersion> versions)
    {
        var live = new Dictionary<string, Row>(StringComparer.Ordinal);
        foreach (var request in versions.GroupBy(version => version.Writer))
        {
            foreach (var row in request.Select(version => version.Row))
            {
                var (_, type, part) =
                    Array.Find(Layouts, layout => row.Key.StartsWith(layout.Prefix, StringComparison.Ordinal));
                if (type is null || row.Value is null)
                    live.Remove(row.Key);
                else
                    live[row.Key] = new Row(type, part, row.Key, row.Value);
            }

            _shapes.Add(new Shape(request.Key, live.Count > 0, FindDamage([.. live.Values])));
        }
    }

    private enum Part
    {
        Whole,
        Header,
        Delta,
        Element,
        Score,
    }

    public bool ExistsBefore(LoggedRequest request) => Before(request)?.Exists == true;

    /// <summary>Whether a request left the key with a kind of damage that it did not have before.</summary>
    public bool IsDamagedBy(LoggedRequest request) => DamageBy(request) != 0;

    /// <summary>The first request from this one on after which that damage is gone; null if it stays.</summary>
    public LoggedRequest? FindEndOfDamage(LoggedRequest request) => DamageBy(request) is not 0 and var damage
        ? _shapes.Find(shape => shape.Writer.Order > request.Order && (shape.Damage & damage) == 0)?.Writer
        : request;

    private static int FindDamage(List<Row> rows)
    {
        if (rows.Count == 0)
            return 0;
        if (rows.Exists(row => row.Type != rows[0].Type))
            return TwoTypes;
        var elements = rows.FindAll(row => row.Part == Part.Element);
        var sizes = rows.FindAll(row => row.Part is Part.Header or Part.Delta);
        var size = sizes.Aggregate(0L, (sum, row) => unchecked(sum + Read(row.Value, OffsetOfSize(row))));
        var head = sizes.Aggregate(0L, (sum, row) => unchecked(sum + Read(row.Value, 0)));
        var isMisplaced = rows[0].Type == "list" && elements.Exists(item =>
            unchecked((Read(Encoding.Latin1.GetBytes(item.Key[^Number..]), 0) ^ long.MinValue) - head) is var at
            && (at < 0 || at >= size));
        var hasWrongScores = rows[0].Type == "zset" && rows.Count(row => row.Part == Part.Score) != elements.Count;
        return (size != elements.Count ? WrongSize : 0) | (isMisplaced ? MisplacedItem : 0)
            | (hasWrongScores ? WrongScores : 0);
    }

    /// <summary>The size comes last in a list's header, and in the reference node's header of a stream.</summary>
    private static int OffsetOfSize(Row row) => (row.Type, row.Part, row.Value.Length) switch
    {
        ("list", Part.Delta, _) => Number,
        ("list", _, _) or ("stream", _, 3 * Number) => 2 * Number,
        _ => 0,
    };

    private static long Read(byte[] value, int offset) =>
        value.Length >= offset + Number ? BinaryPrimitives.ReadInt64BigEndian(value.AsSpan(offset)) : 0;

    private int DamageBy(LoggedRequest request) =>
        (_shapes.Find(shape => shape.Writer == request)?.Damage ?? 0) & ~(Before(request)?.Damage ?? 0);

    private Shape? Before(LoggedRequest request) => _shapes.FindLast(shape => shape.Writer.Order < request.Order);

    private sealed record Row(string Type, Part Part, string Key, byte[] Value);

    private sealed record Shape(LoggedRequest Writer, bool Exists, int Damage);
}
