using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Counts what a comparison has compared, and lists what it has not.</summary>
internal sealed partial class TwinLedger(IReadOnlyList<RequestTable> tables)
{
    private const int MaxOddReplies = 8;

    /// <summary>
    /// The largest fraction of a protocol's built-in operations that may always fail before the result is inconclusive.
    /// </summary>
    private const double MaxRefusedShare = 0.5;

    private readonly SortedSet<string> _omitted = new(StringComparer.Ordinal), _avoided = new(StringComparer.Ordinal);
    private readonly Dictionary<(RequestTable Table, string Name), (int Equal, int Accepted, int Read)> _counts = [];
    private readonly HashSet<(RequestTable Table, string Name)> _shipped = [], _serverErrors = [], _served = [];
    private readonly Dictionary<string, Suspect> _unrepeatedErrors = new(StringComparer.Ordinal);
    private readonly HashSet<string> _baselineErrors = new(StringComparer.Ordinal);
    private readonly List<string> _unconfirmed = [];
    private Suspect? _lostValue;
    private int _oddReplies;

    [GeneratedRegex(
        @"expire|ttl|\b(p?setex|[ep]x(at)?)\b",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Lifetime { get; }

    /// <summary>
    /// Whether the candidate gave too many more unreproducible replies than the baseline to be chance.
    /// </summary>
    public bool IsCandidateErratic => _oddReplies >= MaxOddReplies;

    /// <summary>What was not compared. The requests that known bugs rule out share one line.</summary>
    public IEnumerable<string> Omissions => _avoided.Count == 0
        ? _omitted
        : _omitted.Append($"to avoid known bugs: {string.Join(", ", _avoided)}");

    public int Equal => _counts.Values.Sum(count => count.Equal);

    public void Omit(string what) => _omitted.Add(what);

    public void Avoid(string request, string bug) => _avoided.Add($"{request} ({bug})");

    public void Dismiss(Suspect suspect, ReplayResult result)
    {
        var varies = result == ReplayResult.BaselineVaries;
        _oddReplies += varies ? -2 : 1;
        if (varies)
            Omit($"{NameReply(suspect)} that varies even on the baseline");
        else
            RecordUnrepeated(suspect);
    }

    public void RecordUnrepeated(Suspect suspect)
    {
        Omit($"{NameReply(suspect)} that differed, but not in enough replays");
        if (suspect.Actual is { IsServerError: true, MayBeFromLoad: false })
            _unrepeatedErrors.TryAdd(suspect.Actual.Text, suspect);
        else if (_lostValue is null && IsLossProven(suspect))
            _lostValue = suspect;
    }

    /// <summary>Records the baseline's server errors, which are then tolerated from the candidate.</summary>
    public void RecordServerErrors(List<Reply> baseline) =>
        _baselineErrors.UnionWith(baseline.Where(reply => reply.IsServerError).Select(reply => reply.Text));

    /// <summary>
    /// Checks whether the base has carried out any request of a difference's operation. A bare HTTP row names none.
    /// </summary>
    public bool HasBaseServed(Suspect suspect) => suspect.Actual.Sent is var sent && (sent.IsRawHttp
        || _served.Contains((suspect.Sequence.Table, sent.Operation))
        || suspect.Trial.Baseline.Exists(reply => reply.IsSuccess && reply.Sent.Operation == sent.Operation));

    public void Doubt(Suspect suspect, string when) => _unconfirmed.Add(Describe(suspect, when));

    /// <summary>Lists the unreproduced differences that load cannot explain.</summary>
    public IEnumerable<string> ListUnconfirmed() => _unconfirmed.Concat(_unrepeatedErrors
        .Where(one => !_baselineErrors.Contains(one.Key)).Select(one => one.Value).Append(_lostValue).OfType<Suspect>()
        .Select(one => Describe(one, "but not in replays")));

    public void Count(Trial trial)
    {
        RecordServerErrors(trial.Baseline);
        foreach (var (reply, other) in trial.Baseline.Zip(trial.Candidate).Where(one => !one.First.Sent.IsSleep))
        {
            var (table, isEqual) = (trial.Sequence.Table, !reply.IsLost && reply.Matches(other));
            if (isEqual && reply.IsUnsent)
            {
                Omit($"{table.Protocol}: " + (table.Protocol == RequestTable.Admin
                    ? "calls that could not be sent, such as to a node that was down"
                    : $"{reply.Sent.Name}, where it could not be sent"));
            }

            if (isEqual && reply.IsTurnedAway)
                Omit($"{table.Protocol}: {reply.Sent.Name}, where both sides were busy or reported a conflict");
            if (reply.IsUnsent || (reply.IsLost && !other.IsSuccess))
                continue;
            var key = (table, reply.Sent.Operation);
            var (equal, accepted, readBack) = _counts.GetValueOrDefault(key);
            if (reply.IsSuccess)
                _served.Add(key);
            if (reply.Sent.Origin is null && trial.Sequence.Tier == SectionTier.Core)
                _shipped.Add(key);
            if (reply.IsServerError && other.IsServerError
                && trial.Sequence.Route == Route.Direct && trial.Sequence.Tier == SectionTier.Core)
                _serverErrors.Add(key);
            _counts[key] = (
                equal + (isEqual && !reply.IsTurnedAway && !reply.Sent.MayFail ? 1 : 0),
                accepted + (reply.IsError && other.IsError ? 0 : 1),
                readBack + (reply.IsReadBack && other.IsReadBack ? 1 : 0));
        }
    }

    public IEnumerable<TwinProtocol> ListProtocols() =>
        from table in tables
        let counts = _counts.Where(one => one.Key.Table == table).ToList()
        let refused = counts.Where(one => one.Value.Accepted == 0).Select(one => one.Key.Name)
        select new TwinProtocol(
            table.Protocol,
            counts.Sum(one => one.Value.Equal),
            counts.Sum(one => one.Value.Read),
            counts.Count,
            [.. refused.Order(StringComparer.Ordinal)]);

    /// <summary>
    /// Lists the reasons why the comparison is inconclusive because operations failed on both builds.
    /// </summary>
    public IEnumerable<string> ListDoubts()
    {
        foreach (var sent in _shipped.GroupBy(key => key.Table.Protocol, StringComparer.Ordinal))
        {
            var refused = sent.Where(key => _counts[key].Accepted == 0).ToList();
            if (refused.Count > MaxRefusedShare * sent.Count())
                yield return $"both sides always refused {refused.Count} of {sent.Count()} {sent.Key} operations";
            else if (refused.Where(_serverErrors.Contains).Select(key => key.Name).ToList() is [_, ..] broken)
                yield return $"{string.Join(", ", broken)} never succeeded, and got server errors on both sides";
        }
    }

    /// <summary>
    /// Checks whether a model rejects a read that lacks a stored value, after replies that were all as on the base.
    /// A value with a lifetime may have expired on a slow machine.
    /// </summary>
    private static bool IsLossProven(Suspect suspect) => suspect is { Actual.IsSuccess: true, LosesValue: true }
        && suspect.Trial.Findings.First() == suspect.At
        && !suspect.Sequence.Requests.Take(suspect.At).Any(row =>
            row.IsSleep || Lifetime.IsMatch($"{row.Operation} {row.Arguments}"))
        && ModelOpinion.Assess(suspect, [], []).Wrong is not null;

    private static string NameReply(Suspect suspect) =>
        $"{suspect.Sequence.Table.Protocol}: a reply to {suspect.Actual.Sent.Name}";

    private static string Describe(Suspect suspect, string when) =>
        $"{suspect.Cause}, {when}: {TwinDifference.FormatChange(suspect.Expected.Text, suspect.Actual.Text)}";
}
