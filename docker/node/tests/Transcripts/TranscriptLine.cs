using System.IO.Compression;
using System.Text.Json.Nodes;
using Elastickv.Node.Tests.Upstream;

namespace Elastickv.Node.Tests.Transcripts;

/// <summary>
/// One request to the real elastickv and its reply. It was recorded from d9a031d, and corrected where the source of
/// 1b8cafce2 answers otherwise.
/// </summary>
internal sealed record TranscriptLine(JsonNode Json)
{
    /// <summary>Its number in the whole recording, of which the tests hold a cut.</summary>
    public int Number => (int)Json["n"]!;

    public string Topic => (string)Json["topic"]!;

    /// <summary><c>leader</c> or <c>follower</c>.</summary>
    public string Via => (string)Json["via"]!;

    /// <summary>The parts of the reply that differ between runs.</summary>
    public string[] Varies => [.. Json["varies"]?.AsArray().Select(part => (string)part!) ?? []];

    public static List<TranscriptLine> Read(string name)
    {
        using var packed = new MemoryStream(UpstreamFiles.Bytes($"clients-{name}.jsonl.gz"));
        using var text = new StreamReader(new GZipStream(packed, CompressionMode.Decompress));
        return [.. text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => new TranscriptLine(JsonNode.Parse(line)!))];
    }

    /// <summary>Waits as long as the recording did before it sent the request.</summary>
    public Task WaitAsync() => Task.Delay((int?)Json["wait_ms"] ?? 0);
}
