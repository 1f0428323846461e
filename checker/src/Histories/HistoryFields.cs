using System.Collections.Concurrent;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// Maps a history's field names to the standard ones, case-insensitively (as for Go's <c>"Value"</c>), and records
/// ignored names. Thread-safe.
/// </summary>
/// <param name="renamed">Maps custom field names to <see cref="Names"/>.</param>
internal sealed class HistoryFields(IReadOnlyDictionary<string, string>? renamed = null)
{
    private const int MaxIgnored = 32;

    private static readonly string[] LikeKey = ["k", "keyid", "key_id", "key-id", "keyname", "key_name", "key-name"];

    private static readonly string[] LikeValue =
        ["v", "val", "values", "result", "res", "ret", "return", "output", "out", "response", "reply", "data"];

    private readonly ConcurrentDictionary<string, bool> _ignored = new(StringComparer.Ordinal);

    /// <summary>The names of the fields, in the order of <see cref="OperationField"/>.</summary>
    public static IReadOnlyList<string> Names { get; } =
        ["index", "time", "process", "type", "f", "key", "value", "error", "node"];

    /// <summary>The first few names that were ignored in clients' operations, sorted.</summary>
    public IReadOnlyList<string> Ignored => [.. _ignored.Keys.Order(StringComparer.Ordinal)];

    /// <summary>Returns the field with exactly this standard name, or <c>None</c>.</summary>
    public static OperationField Exact(ReadOnlySpan<byte> name) => name switch
    {
        _ when name.SequenceEqual("type"u8) => OperationField.Type,
        _ when name.SequenceEqual("process"u8) => OperationField.Process,
        _ when name.SequenceEqual("f"u8) => OperationField.Function,
        _ when name.SequenceEqual("value"u8) => OperationField.Value,
        _ when name.SequenceEqual("time"u8) => OperationField.Time,
        _ when name.SequenceEqual("index"u8) => OperationField.Index,
        _ when name.SequenceEqual("key"u8) => OperationField.Key,
        _ when name.SequenceEqual("error"u8) => OperationField.Error,
        _ when name.SequenceEqual("node"u8) => OperationField.Node,
        _ => OperationField.None,
    };

    /// <summary>The field that a name stands for; none if it is unknown or the operation has that field already.</summary>
    public OperationField Resolve(string name, ref OperationFields fields)
    {
        var ours = renamed?.GetValueOrDefault(name) ?? name;
        for (var i = 0; i < Names.Count; i++)
        {
            var field = (OperationField)(1 << i);
            if (string.Equals(ours, Names[i], StringComparison.OrdinalIgnoreCase) && (fields.Seen & field) == OperationField.None)
                return field;
        }

        (fields.Ignored ??= []).Add(name);
        return OperationField.None;
    }

    /// <summary>
    /// Records an operation's ignored field names, and rejects those that look like a misnamed key or result.
    /// </summary>
    /// <exception cref="FormatException">The key or the result seems to be in an ignored field.</exception>
    public void Account(in OperationFields fields)
    {
        if (fields.Ignored is null || fields.IsNotClient)
            return;
        var lacksResult = fields is { Type: OperationType.Ok, Function: { } function }
            && (fields.Seen & OperationField.Value) == OperationField.None
            && ReadingCalls.Shows(function, OperationValue.Nil);
        foreach (var name in fields.Ignored)
        {
            if ((fields.Seen & OperationField.Key) == OperationField.None && LikeKey.Contains(name, StringComparer.OrdinalIgnoreCase))
                throw Misnamed(name, "key");
            if (lacksResult && LikeValue.Contains(name, StringComparer.OrdinalIgnoreCase))
                throw Misnamed(name, "value");
            if (!_ignored.ContainsKey(name) && _ignored.Count < MaxIgnored)
                _ignored.TryAdd(name, true);
        }
    }

    private static FormatException Misnamed(string name, string field) =>
        new($"the operation has no \"{field}\", but \"{name}\": if that is its {field}, use --rename-field {name}={field}");
}
