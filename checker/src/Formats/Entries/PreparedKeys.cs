using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>Reads the keys that the PREPAREs of an entry lock; <see cref="WriteRequest"/> has the format.</summary>
internal static class PreparedKeys
{
    private const ulong Prepare = 1;

    /// <summary>Each key with the start timestamp of its transaction.</summary>
    public static List<(byte[] Key, ulong Start)> Read(ReadOnlySpan<byte> payload)
    {
        if (payload is [0, .. var single])
            return ReadRequest(single);
        var keys = new List<(byte[], ulong)>();
        var cursor = new ByteCursor(payload is [1, .. var batch] ? batch : default);
        while (cursor.TryField(out var field))
            keys.AddRange(ReadRequest(field.Bytes));
        return keys;
    }

    private static List<(byte[] Key, ulong Start)> ReadRequest(ReadOnlySpan<byte> request)
    {
        var (phase, start, keys) = (0UL, 0UL, new List<byte[]>());
        var cursor = new ByteCursor(request);
        while (cursor.TryField(out var field))
        {
            if (field.Number == 2 && field.Bytes.IsEmpty)
                phase = field.Value;
            else if (field.Number == 3)
                start = field.Value;
            else if (field.Number == 4)
                keys.Add(ReadKey(field.Bytes));
        }

        return phase == Prepare ? keys.ConvertAll(key => (key, start)) : [];
    }

    private static byte[] ReadKey(ReadOnlySpan<byte> mutation)
    {
        var cursor = new ByteCursor(mutation);
        while (cursor.TryField(out var field))
        {
            if (field.Number == 2)
                return field.Bytes.ToArray();
        }

        return [];
    }
}
