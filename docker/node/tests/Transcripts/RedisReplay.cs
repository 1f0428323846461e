using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Transcripts;

/// <summary>Sends the lines of a Redis transcript in order, and compares the replies byte for byte.</summary>
internal sealed partial class RedisReplay(UpstreamCluster cluster) : IDisposable
{
    private readonly Dictionary<string, RawClient> _connections = new(StringComparer.Ordinal);

    /// <summary>The words of a line's request; none if the line only reads.</summary>
    public static string[] Words(TranscriptLine line) =>
        [.. line.Json["request"]?.AsArray().Select(word => (string)word!) ?? []];

    public async Task<List<Difference>> RunAsync(IEnumerable<TranscriptLine> lines)
    {
        var differences = new List<Difference>();
        string? topic = null;
        foreach (TranscriptLine line in lines)
        {
            if (line.Topic != topic)
                Dispose();

            topic = line.Topic;
            await line.WaitAsync();
            if (await ExchangeAsync(line) is { } actual && !Matches(line, actual))
                differences.Add(
                    new Difference(line.Number, string.Join(' ', Words(line)), (string)line.Json["reply"]!, actual));
        }

        return differences;
    }

    public void Dispose()
    {
        foreach (RawClient connection in _connections.Values)
            connection.Dispose();

        _connections.Clear();
    }

    private async Task<string?> ExchangeAsync(TranscriptLine line)
    {
        string name = $"{line.Via} {line.Json["conn"]}";
        if (!_connections.TryGetValue(name, out RawClient? client))
            _connections[name] = client = await RawClient.ConnectAsync(cluster.EndPoint("redis", line.Via));

        try
        {
            if (Words(line) is { Length: > 0 } words)
            {
                string request = $"*{words.Length}\r\n" + string.Concat(
                    words.Select(word => $"${word.Length}\r\n{word}\r\n"));
                await client.SendAsync(Encoding.Latin1.GetBytes(request));
            }

            return line.Json["send_only"] is null ? Encoding.Latin1.GetString(await client.ReceiveBytesAsync()) : null;
        }
        catch (IOException)
        {
            return "<closed>";
        }
    }

    private static bool Matches(TranscriptLine line, string actual)
    {
        string recorded = (string)line.Json["reply"]!;
        if (actual == recorded || line.Json["also_seen"]?.AsArray().Any(other => (string?)other == actual) == true)
            return true;

        // Times, ids and ports vary; what stands around them, including a sign, does not.
        return line.Varies.Any(part => part is "time-left" or "stream-id" or "connection" or "address")
            && Number().Replace(actual, "0") == Number().Replace(recorded, "0");
    }

    [GeneratedRegex("[0-9]+", RegexOptions.ExplicitCapture)]
    private static partial Regex Number();
}
