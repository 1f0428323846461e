using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Node.Configuration;
using Elastickv.Node.Tests.Upstream;

namespace Elastickv.Node.Tests.Hosting.Upstream;

/// <summary>Cuts of what the real elastickv answered and printed.</summary>
internal static partial class Recordings
{
    public static string[] Lines(string name) =>
        Encoding.UTF8.GetString(UpstreamFiles.Bytes(name)).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public static IEnumerable<JsonNode> Rows(string name) => Lines(name).Select(line => JsonNode.Parse(line)!);

    public static JsonNode Exit(string name) => Rows("exits.jsonl").Single(row => (string)row["case"]! == name);

    /// <summary>The decisive line of a recorded exit, normalized.</summary>
    public static string ExitLine(string name) => Normalize((string)Exit(name)["stderr"]![0]!);

    /// <summary>A line without its time, and with placeholders for paths and numbers.</summary>
    public static string Normalize(string line) =>
        Number().Replace(FilePath().Replace(Time().Replace(line, ""), "PATH"), "N");

    /// <summary>The upstream profile with short elections.</summary>
    public static NodeOptions AsUpstream(NodeOptions options) => options with
    {
        Profile = NodeProfile.Upstream,
        Tuning = Tuning.OfUpstream(_ => null) with { HeartbeatMs = 20, ElectionMs = 500, HastensFirstElection = true },
    };

    [GeneratedRegex("^(TIME|[0-9/]{10} [0-9:]{8}) ", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Time();

    [GeneratedRegex("(RUN|(?<=[ \"]))/[^ \":]+", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex FilePath();

    [GeneratedRegex("0x[0-9a-f]{12,}|[0-9]+", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Number();
}
