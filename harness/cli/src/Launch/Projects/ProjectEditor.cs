using System.Text;
using System.Text.Json;

namespace Elastickv.Jepsen.Cli.Launch.Projects;

/// <summary>Changes the text of a project file, and keeps its comments and layout.</summary>
internal static class ProjectEditor
{
    private static readonly JsonReaderOptions Syntax =
        new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true };

    /// <summary>Gives a key that the file has another text as its value. All other bytes stay.</summary>
    public static byte[] Replace(byte[] file, string key, string value)
    {
        var skipped = file.AsSpan().StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0;
        var reader = new Utf8JsonReader(file.AsSpan(skipped), Syntax);
        reader.Read();
        while (reader.Read() && !reader.ValueTextEquals(key))
            reader.Skip();
        reader.Read();
        var start = skipped + (int)reader.TokenStartIndex;
        reader.Skip();
        var end = skipped + (int)reader.BytesConsumed;
        return [.. file[..start], .. JsonSerializer.SerializeToUtf8Bytes(value), .. file[end..]];
    }
}
