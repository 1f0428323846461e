using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>The kinds of line that one build has logged: level, message and attribute names, without values.</summary>
internal sealed partial class LogKinds
{
    private const int MaxKinds = 10_000, MaxLength = 160;

    /// <summary>For each kind of log line, the number of clusters that logged it.</summary>
    private readonly Dictionary<string, int> _clusters = new(StringComparer.Ordinal);

    private List<string> _latest = [];

    /// <summary>The kinds of log line from the most recent cluster, separated by newlines.</summary>
    public string Latest => string.Join('\n', _latest);

    [GeneratedRegex(@"\b(DEBUG|INFO|WARN|ERROR)\b", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Level { get; }

    [GeneratedRegex(@"""[^""]*""|(?<!\S)\S*[0-9/]\S*", RegexOptions.None, 60_000)]
    private static partial Regex Value { get; }

    /// <summary>Takes the logs of one cluster. Lines without a time or a level belong to stack traces.</summary>
    public void Add(IEnumerable<string> lines)
    {
        var kinds = lines.Where(line => ErrorSignature.HasTimeStamp(line) || Level.IsMatch(line))
            .Where(line => !LogLines.Noise.IsMatch(line)).Select(Classify).Distinct(StringComparer.Ordinal);
        Count([.. kinds.Order(StringComparer.Ordinal)]);
    }

    /// <summary>Counts a cluster that is known to have logged what the other build's last one did.</summary>
    public void AddLatestOf(LogKinds other) => Count(other._latest);

    /// <summary>The kinds that so many clusters have logged, and none of the other build.</summary>
    public IEnumerable<string> Except(LogKinds other, int minClusters) => _clusters
        .Where(kind => kind.Value >= minClusters && !other._clusters.ContainsKey(kind.Key))
        .Select(kind => kind.Key).Order(StringComparer.Ordinal);

    private void Count(List<string> kinds)
    {
        _latest = kinds;
        foreach (var kind in kinds.Where(kind => _clusters.Count < MaxKinds || _clusters.ContainsKey(kind)))
            _clusters[kind] = _clusters.GetValueOrDefault(kind) + 1;
    }

    private static string Classify(string line)
    {
        var entry = LogRecord.Parse(ProtobufSpaces.Normalize(line));
        var names = string.Concat(entry.Attributes.Select(one => $" {one.Name}="));
        var kind = $"{Level.Match(line).Value} {Value.Replace(entry.Message, "*")}{names}".Trim();
        return kind[..Math.Min(kind.Length, MaxLength)];
    }
}
