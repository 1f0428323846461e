using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations.Races;

/// <summary>
/// The races that explain the keys which are still invalid. It considers every mechanism, listed or not, so that one
/// known issue cannot take the blame for another.
/// </summary>
internal sealed class RaceAnalysis
{
    private RaceAnalysis(RunEvidence evidence)
    {
        var places = evidence.Current.Index()
            .SelectMany(result => result.Item.Violations.Where(IsAnomaly), (result, one) => (one.Key, result.Index))
            .Distinct()
            .ToLookup(one => one.Key!, one => one.Index, StringComparer.Ordinal);
        if (places.Count == 0)
            return;
        var log = LogProofs.Read(evidence);
        var versions = log.Replay.Requests.SelectMany(request => request.Written)
            .ToLookup(version => log.KeyOf(RowName.OwnerOf(version.Row.Key)), StringComparer.Ordinal);
        var events = SplitByKey(evidence.History.ApplyTo(evidence.Run).History);
        foreach (var key in places.Where(key => versions.Contains(key.Key) && events.Contains(key.Key)))
        {
            var history = new KeyHistory([.. events[key.Key]], part => key.Any(place =>
                evidence.Check(place, evidence.Run with { History = part }).Violations.Any(IsAnomaly)));
            var search = new RaceSearch(new KeyLog(log, key.Key, versions[key.Key]), history);
            Repairs.AddRange(search.Run());
            Declined.AddRange(search.Declined);
        }
    }

    /// <summary>Those of one key are in the order in which they are needed.</summary>
    public List<RaceRepair> Repairs { get; } = [];

    /// <summary>The mechanisms whose repairs a known issue has made.</summary>
    public HashSet<RaceReason> Listed { get; } = [];

    /// <summary>Why the races of a mechanism were not used.</summary>
    public List<(RaceReason Reason, string Why)> Declined { get; } = [];

    public static RaceAnalysis Of(RunEvidence evidence) => evidence.Share(() => new RaceAnalysis(evidence));

    /// <summary>Names the first unlisted race of each key that has no order, so that causes keep bugs apart.</summary>
    public static CheckResult Diagnose(RunEvidence evidence, CheckResult result)
    {
        return result.Violations.Any(IsVague)
            ? result with { Findings = [.. result.Findings.Select(one => IsVague(one) ? Name(one) : one)] }
            : result;

        static bool IsVague(Finding finding) =>
            finding is { Key: not null, Subject: not null } && finding.Is(HistoryKinds.NotLinearizable);

        Finding Name(Finding finding) => finding with
        {
            Diagnosis = Describe(Of(evidence).Repairs
                .Find(repair => repair.Key == finding.Key && !Of(evidence).Listed.Contains(repair.Reason))?.Reason),
        };
    }

    private static string? Describe(RaceReason? reason) => reason switch
    {
        RaceReason.LateCommit => "a commit landed below a snapshot that was in use",
        RaceReason.ScriptRead => "a script committed although a key that it read had changed",
        RaceReason.OtherGroup => "a transaction missed a change of a key that it read in another Raft group",
        RaceReason.LongerName => "a longer name hid the conflict of two writes",
        RaceReason.NoFence => "two writes of one key shared no row, and so did not conflict",
        RaceReason.AbsentKey => "a transaction committed although a key that it found absent had been created",
        _ => null,
    };

    /// <summary>A breach of consistency. A difference that a model names is no effect of a race.</summary>
    private static bool IsAnomaly(Finding finding) =>
        finding is { Key: not null, Variant: null, Capture: null, Operations.IsEmpty: false }
        && KindCatalogue.Of(finding.Kind).CanBeQuarantined
        && MechanismCatalogue.Of(finding.Kind).Scope is MechanismScope.Key or MechanismScope.Itself;

    /// <summary>A completion need not repeat the key of its invocation.</summary>
    private static ILookup<string?, Operation> SplitByKey(History history)
    {
        var open = new Dictionary<int, string?>();
        return history.ToLookup(
            one => one.Type == OperationType.Invoke ? open[one.Process] = one.Key : open.GetValueOrDefault(one.Process),
            StringComparer.Ordinal);
    }
}
