using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>One envelope of a carved file.</summary>
internal readonly record struct NonceUse(CarvedFile File, int Index)
{
    private const int LongestShownValue = 48;

    public ref readonly CarvedEnvelope Envelope => ref File.Envelopes[Index];

    /// <summary>The key of its row without the version, or as it is stored if no reader knows its encoding.</summary>
    public byte[]? RowKey => Envelope.StoredKey is not { } stored ? null
        : (KeyCodec.Comparable.Decode(stored) ?? stored) is var key && KeyCodec.EndsWithTimestamp(key)
            ? key[..^KeyCodec.TimestampSize]
            : stored;

    public static IEnumerable<NonceUse> In(CarvedFile file) =>
        Enumerable.Range(0, file.Envelopes.Count).Select(index => new NonceUse(file, index));

    /// <summary>Says where two envelopes with one nonce are, and what each of them holds.</summary>
    public static string DescribeReuse(NonceUse first, NonceUse second) =>
        $"nonce {second.Envelope.Nonce} was used twice with key {second.Envelope.Key.Id}: in {first} and in {second}; "
            + $"the first is {first.DescribeContent()}, and the second is {second.DescribeContent()}";

    public override string ToString() =>
        $"{File.Path} of {File.Image.QualifiedNode} ({File.Image.Label}) at offset {Envelope.Offset}";

    /// <summary>Shows only values that clients wrote, because any other plaintext may hold a key.</summary>
    private string DescribeContent()
    {
        var what = RowKey is { } key ? $"the row of {PrintableKey.Of(key)}"
            : !Envelope.IsOpened ? "an envelope"
            : Envelope.IsOfRow ? "a row" : "a log entry";
        if (Envelope.Values is not [var (canary, _), .. var others])
            return $"{what} with no known value ({Envelope.Length} bytes)";
        var value = canary.Value.Span[..Math.Min(canary.Value.Length, LongestShownValue)];
        var shown = value.ContainsAnyExceptInRange((byte)' ', (byte)'~')
            ? $"a value of {canary.Key}"
            : $"the value {PrintableKey.Of(value)}";
        return others.IsEmpty ? $"{what} with {shown}" : $"{what} with {shown} and {others.Length} more";
    }
}
