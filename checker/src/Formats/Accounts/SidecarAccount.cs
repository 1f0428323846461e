using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;

namespace Elastickv.Jepsen.Checker.Formats.Accounts;

/// <summary>
/// Marks the bytes of a key sidecar file as parsed, except for JSON fields that spec §4.2 does not define.
/// </summary>
internal static class SidecarAccount
{
    private const int DepthOfKeyFields = 3;

    private static ReadOnlySpan<byte> ByteOrderMark => [0xEF, 0xBB, 0xBF];

    public static void Add(DiskFile file, FileAccount account)
    {
        if (SidecarReader.Read(file, out _) is null)
            return;
        using var stream = file.Open();
        var bytes = new byte[file.Length];
        var json = bytes.AsSpan(0, stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false));
        var start = json.StartsWith(ByteOrderMark) ? ByteOrderMark.Length : 0;
        var reader = new Utf8JsonReader(json[start..]);
        var known = 0L;
        while (reader.Read())
        {
            // Keys are listed by their numbers.
            if (reader.TokenType != JsonTokenType.PropertyName || IsKnown(reader))
                continue;
            account.Parsed.Add(known, start + reader.TokenStartIndex);
            reader.Skip();
            known = start + reader.BytesConsumed;
        }

        account.Parsed.Add(known, file.Length);
    }

    /// <summary>
    /// Checks whether a JSON property belongs to the sidecar format. <c>created</c> must hold a timestamp, since
    /// nothing else validates it.
    /// </summary>
    private static bool IsKnown(Utf8JsonReader reader)
    {
        try
        {
            var name = reader.GetString()!;
            if (name == "created")
                return reader.Read() && reader.TokenType == JsonTokenType.String && reader.TryGetDateTimeOffset(out _);
            return SidecarReader.Words.Contains(name) || (reader.CurrentDepth == DepthOfKeyFields - 1 && uint.TryParse(name, out _));
        }
        catch (InvalidOperationException)
        {
            // The name or timestamp is invalid Unicode.
            return false;
        }
    }
}
