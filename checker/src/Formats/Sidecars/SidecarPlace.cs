using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Sidecars;

/// <summary>Finds byte offsets in a sidecar's JSON, for findings.</summary>
internal static class SidecarPlace
{
    /// <summary>Returns the offset of the deepest existing property on the path, or 0.</summary>
    public static long Of(DiskFile file, params ReadOnlySpan<string> path)
    {
        if (file.Length > SidecarReader.MaximumLength)
            return 0;
        try
        {
            using var stream = file.Open();
            var bytes = new byte[file.Length];
            return Find(bytes.AsSpan(0, stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)), path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException or InvalidOperationException)
        {
            return 0;
        }
    }

    /// <summary>
    /// Returns the offset of the first JSON syntax error, or 0 if there is none or the file is unreadable.
    /// </summary>
    public static long OfDamage(DiskFile file)
    {
        if (file.Length > SidecarReader.MaximumLength)
            return 0;
        try
        {
            using var stream = file.Open();
            var bytes = new byte[file.Length];
            return FindDamage(bytes.AsSpan(0, stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return 0;
        }
    }

    private static long FindDamage(ReadOnlySpan<byte> json)
    {
        var reader = new Utf8JsonReader(json);
        try
        {
            while (reader.Read())
                continue;
            return 0;
        }
        catch (JsonException)
        {
            return reader.BytesConsumed;
        }
    }

    private static long Find(ReadOnlySpan<byte> json, ReadOnlySpan<string> path)
    {
        var reader = new Utf8JsonReader(json);
        var place = 0L;
        var found = 0;
        while (found < path.Length && reader.Read())
        {
            if (reader.TokenType != JsonTokenType.PropertyName)
                continue;
            if (reader.CurrentDepth != found + 1)
                break;
            if (reader.ValueTextEquals(path[found]))
            {
                place = reader.TokenStartIndex;
                found++;
            }
            else
            {
                reader.Skip();
            }
        }

        return place;
    }
}
