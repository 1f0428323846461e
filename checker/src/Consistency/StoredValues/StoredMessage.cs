using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Consistency.StoredValues;

/// <summary>A protobuf message in a row.</summary>
internal sealed class StoredMessage
{
    private readonly List<(int Number, ulong Value, byte[] Bytes)> _fields = [];

    /// <exception cref="InvalidDataException">It is malformed, or does not begin with the prefix.</exception>
    public StoredMessage(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> prefix = default)
    {
        var cursor = new ByteCursor(bytes.StartsWith(prefix) ? bytes[prefix.Length..] : throw Unknown());
        while (cursor.TryField(out var field))
            _fields.Add((field.Number, field.Value, field.Bytes.ToArray()));
        if (!cursor.IsEmpty)
            throw Unknown();
    }

    /// <summary>The number of the first field, which identifies the case of a <c>oneof</c>.</summary>
    public int Choice => _fields.FirstOrDefault().Number;

    public static InvalidDataException Unknown() => new("a row has an unknown format");

    /// <summary>
    /// Checks whether an exception indicates an unparsable row or request, as a faulty node can store arbitrary bytes.
    /// </summary>
    public static bool IsUnreadable(Exception exception) => exception is InvalidDataException or NotSupportedException
        or FormatException or JsonException or InvalidOperationException or ArgumentException or OverflowException;

    public IEnumerable<byte[]> All(int number) => _fields.Where(one => one.Number == number).Select(one => one.Bytes);

    public IEnumerable<StoredMessage> Messages(int number) => All(number).Select(bytes => new StoredMessage(bytes));

    public IEnumerable<string> Texts(int number) => All(number).Select(bytes => Encoding.UTF8.GetString(bytes));

    public byte[] Bytes(int number) => All(number).FirstOrDefault() ?? [];

    public string Text(int number) => Encoding.UTF8.GetString(Bytes(number));

    public ulong Integer(int number) => _fields.Find(one => one.Number == number).Value;
}
