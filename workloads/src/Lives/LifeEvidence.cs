using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>The failed requests and log lines that explain a step's violation. They are never compared.</summary>
internal sealed partial class LifeEvidence
{
    public const int LogLines = 6;

    private const int MaxFailures = 6;
    private const string OfLog = "log of ";

    private readonly List<string> _failures = [], _logs = [];
    private readonly OrderedDictionary<string, string> _timeouts = new(StringComparer.Ordinal);

    /// <summary>The lines to show. In a node's words, anything that could be a key is hidden.</summary>
    public ImmutableArray<string> Lines =>
    [
        .. _timeouts.Values
            .Concat(_failures.Distinct(StringComparer.Ordinal).OrderBy(line => !StorageErrors.IsDamage(line))
                .Take(MaxFailures))
            .Concat(_logs).Select(line => TwinDifference.Shorten(line)),
    ];

    /// <summary>The failed requests, each with its error. They outlast a time-out or an exit.</summary>
    public IEnumerable<string> Failures => _failures.Concat(_logs.Where(line => !IsOfLog(line)));

    /// <inheritdoc cref="LifeState.ChangedCode"/>
    public ImmutableSortedSet<string> ChangedCode { get; set; } = [];

    /// <summary>
    /// Matches bytes as Go prints them: in Base64, in hex, or as a list. Raw or quoted bytes have no clear ends, so
    /// they take the 32 characters before them and the rest of the line along.
    /// </summary>
    [GeneratedRegex(
        @".{0,32}(\\x[0-9a-f]{2}|\\ufffd|[\ufffd\x00-\x08]).*|[\w+/-]{43,}=*|[0-9a-f]{32,}"
            + @"|\b((0x)?[0-9a-f]{1,3}[ ,:]+){15,}\w+",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.Singleline,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex KeyLike { get; }

    public static bool IsOfLog(string line) => line.StartsWith(OfLog, StringComparison.Ordinal);

    public void AddFailure(string subject, string error) => AddProof(subject, Hide(error));

    /// <summary>Adds the suite's own words, such as the name of a row and its file.</summary>
    public void AddProof(string subject, string detail) => _failures.Add($"{subject}: {detail}");

    /// <summary>Checks for a failed request. After an exit, an outcome keeps the step's reply only here.</summary>
    public bool HasFailure(string subject, string error) => Lines.Contains($"{subject}: {error}");

    /// <summary>Describes what a step has waited for in vain, unless that fact already has a description.</summary>
    public void AddTimeout(string fact, string description) =>
        _timeouts.TryAdd(fact, $"timed out: {Hide(description)}");

    /// <summary>Adds lines that were stored.</summary>
    public void AddLines(IEnumerable<string> lines) => _logs.AddRange(lines);

    public void AddLog(string node, IEnumerable<string> lines) =>
        _logs.AddRange(lines.Select(line => $"{OfLog}{node}: {Hide(line)}"));

    private static string Hide(string text) => KeyLike.Replace(text, "(hidden)");
}
