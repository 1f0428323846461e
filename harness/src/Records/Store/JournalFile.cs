using System.Text.Json;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Reads the file of a <see cref="Journal{T}"/>.</summary>
internal static class JournalFile
{
    /// <summary>
    /// Reads the complete entries, even while another process writes. Returns none if the file is missing.
    /// </summary>
    public static IReadOnlyList<T> Read<T>(string path)
        where T : class => File.Exists(path) ? Parse<T>(File.ReadAllBytes(path), out _) : [];

    /// <param name="whole">Where its last whole line ends.</param>
    internal static List<T> Parse<T>(ReadOnlySpan<byte> text, out int whole)
        where T : class
    {
        whole = text.LastIndexOf((byte)'\n') + 1;
        var entries = new List<T>();
        foreach (var line in text[..whole].Split((byte)'\n'))
        {
            if (line.Start.Value == line.End.Value)
                continue;
            var entry = JsonSerializer.Deserialize<T>(text[line], JsonSerializerOptions.Web);
            entries.Add(entry ?? throw new JsonException("a line is null"));
        }

        return entries;
    }
}
