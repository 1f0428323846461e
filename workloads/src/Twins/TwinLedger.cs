using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Counts what a comparison has compared, and lists what it has not.</summary>
internal sealed class TwinLedger(IReadOnlyList<RequestTable> tables)
{
    private const int MaxOddReplies = 8;

    private readonly Dictionary<(RequestTable Table, string Name), (int Equal, int Accepted, int Read)> _counts = [];
    private int _oddReplies;

    /// <summary>Chance strikes both sides alike, so far more odd replies from the candidate are not chance.</summary>
    public bool IsCandidateErratic => _oddReplies >= MaxOddReplies;

    public SortedSet<string> Omissions { get; } = new(StringComparer.Ordinal);

    public int Equal => _counts.Values.Sum(count => count.Equal);

    public void Omit(string what) => Omissions.Add(what);

    public void Dismiss(Suspect suspect, ReplayResult result)
    {
        var varies = result == ReplayResult.BaselineVaries;
        _oddReplies += varies ? -2 : 1;
        Omit($"{suspect.Sequence.Table.Protocol}: a reply to {suspect.Actual.Sent.Name} that "
            + (varies ? "varies even on the baseline" : "differed, but not in enough replays"));
    }

    public void Count(Trial trial)
    {
        foreach (var (at, reply) in trial.Baseline.Take(trial.Comparable).Index().Where(one => !one.Item.Sent.IsSleep))
        {
            var key = (trial.Sequence.Table, reply.Sent.Operation);
            var (equal, accepted, readBack) = _counts.GetValueOrDefault(key);
            var other = trial.Candidate[at];
            _counts[key] = (
                equal + (trial.Differs(at) ? 0 : 1),
                accepted + (reply.IsError && other.IsError ? 0 : 1),
                readBack + (IsReadBack(reply) && IsReadBack(other) ? 1 : 0));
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

    private static bool IsReadBack(Reply reply) => reply is { IsError: false, IsLost: false }
        && reply.Text.Contains(RequestTable.Marker, StringComparison.Ordinal)
        && !reply.Sent.Arguments.Contains(RequestTable.Marker, StringComparison.Ordinal);
}
