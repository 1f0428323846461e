using System.Text;

namespace Elastickv.Jepsen.Cli.Tools.Bench;

/// <summary>
/// Writes random base64 lines for the scan benchmark. The scanner must decode every character at every alignment.
/// </summary>
internal static class EncodedDisk
{
    private const int Chunk = 1 << 20;
    private const int BytesPerLine = 57;

    public static void Write(string path, long bytes, Random random)
    {
        using var file = new FileStream(path, FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0);
        var chunks = Enumerable.Range(0, 8).Select(_ => NewChunk(random)).ToArray();
        for (var left = bytes; left > 0; left -= Chunk)
            file.Write(chunks[random.Next(chunks.Length)].AsSpan(0, (int)Math.Min(left, Chunk)));
    }

    private static byte[] NewChunk(Random random)
    {
        var text = new StringBuilder();
        var line = new byte[BytesPerLine];
        while (text.Length < Chunk)
        {
            random.NextBytes(line);
            text.Append(Convert.ToBase64String(line)).Append('\n');
        }

        return Encoding.ASCII.GetBytes(text.ToString(0, Chunk));
    }
}
