using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Collects, shrinks and classifies differences between two builds' replies. Similar differences are merged unless they
/// affect more fields or are wrong for another reason.
/// </summary>
internal sealed class SuspectList(TwinPair pair, DifferenceJudge judge, TwinLedger ledger, Action<string> progress)
{
    /// <summary>
    /// The replays on the used clusters that make a difference worth shrinking. Those of a crash are slow.
    /// </summary>
    private const int FirstReplays = 4, FirstLossReplays = 1;

    private const int MaxCausesPerSymptom = 3;

    /// <summary>The number of reported failures after which similar reply differences are no longer shrunk.</summary>
    private const int MaxFailures = 30;

    private readonly FixFinder _fixes = new(pair, judge, isReversed: false);
    private readonly FixFinder _returns = new(pair, judge, isReversed: true);

    /// <summary>The operations that were grouped under each <see cref="NameError"/>.</summary>
    private readonly HashSet<(string? Change, string Operation)> _grouped = [];

    /// <summary>
    /// The first difference of each cause, the reported differences, and the shrunk differences, respectively.
    /// </summary>
    private readonly List<Suspect> _firstExamples = [], _reported = [], _shrunk = [];

    private int _failures;
    private bool _hasAnnounced;

    /// <summary>The causes of the differences that would fail if new clusters confirm them.</summary>
    public IEnumerable<string> Causes =>
        _reported.Where(one => judge.Fails(judge.Describe(one, again: null))).Select(one => one.Cause);

    /// <summary>Whether a difference was found that no approval can allow.</summary>
    public bool HasUnexcusable { get; private set; }

    public bool IsWriter(Request request) => _firstExamples.Exists(one => one.Writer == request.Operation);

    public bool EndsCandidate(Request request) =>
        _firstExamples.Exists(one => one.Actual.IsLost && !one.EndsBoth && one.Actual.Sent.Name == request.Name);

    public async Task<ReplayResult> ExamineAsync(Suspect suspect, CancellationToken stop)
    {
        if (judge.FindKnownExit(suspect) is not null)
            return ReplayResult.Repeated;
        if (IsGrouped(suspect))
        {
            _grouped.Add((NameError(suspect), suspect.Actual.Sent.Operation));
            return ReplayResult.Repeated;
        }

        if (FindFirstExample(suspect) is null)
        {
            if (await ReplayAsync(suspect, stop) is not ReplayResult.Repeated and var result)
                return result;
            progress($"Shrinking: {suspect.Symptom}");
            _firstExamples.Add(await ShrinkAsync(suspect, stop));
            await ReportAsync(_firstExamples[^1], stop);
        }

        if (suspect.Actual.IsLost || _failures >= MaxFailures || IsGrouped(suspect) || IsRecurrence(suspect))
            return ReplayResult.Repeated;
        var shrunk = await ShrinkAsync(suspect with { Sought = suspect.Changes }, stop);
        if (IsCovered(shrunk, _reported.FindAll(one => one.Explains(suspect) || one.Kind == suspect.Kind)))
            return ReplayResult.Repeated;
        var replay = await ReplayAsync(shrunk, stop);
        if (replay == ReplayResult.Repeated)
            await ReportAsync(shrunk with { Like = FindFirstExample(shrunk)?.Cause }, stop);
        else
            _shrunk.Remove(shrunk);
        return replay;
    }

    /// <summary>Replays the differences on new clusters, and adds those that reproduce to the report.</summary>
    public async Task<TwinReport> ConfirmAsync(TwinReport report, CancellationToken stop)
    {
        if (_reported.Count > 0)
            progress($"Replaying on two new clusters; differences: {_reported.Count}");
        await pair.RenewAsync();
        var confirmed = new List<Suspect>();
        foreach (var suspect in _reported.OrderBy(one => (one.Opinion.Returns is null, one.Opinion.Wrong is null)))
        {
            var same = confirmed.FindAll(one =>
                (one.Writer ?? one.Kind, one.Cause) == (suspect.Writer ?? suspect.Kind, suspect.Cause));
            if (IsCovered(suspect, same) || IsReturnShown(suspect, confirmed))
                continue;
            var result = await pair.ReplayAsync(suspect, CountHits(suspect), stop);
            var needsPast =
                result == ReplayResult.NotRepeated && suspect is { Actual.IsLost: false, Opinion.IsCure: false };
            if (needsPast && await pair.ReplayOnUsedAsync(suspect, CountHits(suspect), stop) == ReplayResult.Repeated)
                result = ReplayResult.Repeated;
            if (result == ReplayResult.Repeated)
            {
                var again = suspect.Actual.IsLost ? null : await pair.SendAsync(suspect.Sequence, stop);
                var whole = suspect with { IsOfOldOperation = ledger.HasBaseServed(suspect), NeedsPast = needsPast };
                var difference = judge.Describe(whole, again?.Candidate.ElementAtOrDefault(suspect.At));
                difference = difference with { AlsoIn = ListGrouped(suspect) };
                report = report with { Differences = report.Differences.Add(difference) };
                confirmed.Add(suspect);
            }
            else if (needsPast)
            {
                ledger.Doubt(suspect, "repeatedly, but not on other clusters");
            }
            else
            {
                ledger.Dismiss(suspect, result);
            }

            if (needsPast)
                await pair.DiscardAsync(suspect.Sequence.Route);
        }

        return report;
    }

    /// <summary>
    /// Checks whether every reply field that differs in <c>suspect</c> also differs in one of the examples.
    /// </summary>
    public static bool CoverAllFields(IEnumerable<Suspect> examples, Suspect suspect) =>
        !suspect.Changes.Select(change => change.Field)
            .Except(examples.SelectMany(one => one.Changes, (_, change) => change.Field), StringComparer.Ordinal).Any();

    /// <summary>Names the candidate's error, or how it was reworded, in any operation; null if it has none.</summary>
    private static string? NameError(Suspect suspect) => !suspect.Actual.IsError ? null
        : $"{suspect.Sequence.Table.Protocol}: {(suspect.Expected.IsError ? suspect.Words : suspect.Actual.Text)}";

    private static int CountHits(Suspect suspect) =>
        (suspect.Actual.IsLost ? EvidenceThreshold.Loss : EvidenceThreshold.Request).MinSightings;

    /// <summary>
    /// Checks whether similar differences cover this one, so that it needs no separate report or approval.
    /// </summary>
    private bool IsCovered(Suspect suspect, List<Suspect> similar)
    {
        similar = similar.FindAll(one => one.Severity <= suspect.Severity);
        if (suspect.Opinion.Fixes is { } id)
            return similar.Exists(one => one.Opinion.Fixes == id);
        if (suspect.Opinion.IsCure)
            return similar.Exists(one => one.Opinion.IsCure);
        if (suspect.Opinion.IsRejected)
        {
            return similar.Exists(one => one.Opinion.IsRejected && one.Kind == suspect.Kind && one.Explains(suspect)
                && (one.Opinion.Wrong is not null || suspect.Opinion.Wrong is null)
                && one.Changes.IsSupersetOf(suspect.Changes));
        }

        // A confirmed fix can also affect commands that neither the model nor Redis can check.
        var confirmed = _shrunk.FindAll(one => one.Opinion.ConfirmedBy is not null && one.SharesTrigger(suspect));
        var changes = similar.FindAll(one => !one.Opinion.IsCure);
        return confirmed.Exists(one => one.Opinion.Fixes is not null)
            || (changes.Count > 0 && (confirmed.Count > 0 || CoverAllFields(changes, suspect)));
    }

    /// <summary>
    /// Checks whether a difference repeats one that was already shrunk, to avoid shrinking thousands of duplicates.
    /// </summary>
    private bool IsRecurrence(Suspect suspect)
    {
        if (suspect.Symptom == Trial.Reworded)
            return CoverAllFields(_reported.Where(one => one.Kind == suspect.Kind), suspect);
        var earlier = _shrunk.FindAll(one => one.RecursIn(suspect));
        return earlier.Count > 0 && (earlier.Exists(one => one.Opinion.IsRejected)
            || suspect.Trial.Findings.First() < suspect.At
            || !ModelOpinion.Assess(suspect, judge.Known, judge.Listed).IsRejected);
    }

    /// <summary>Checks whether a difference is another effect of an already reported regression.</summary>
    private bool IsReturnShown(Suspect suspect, List<Suspect> confirmed) => _shrunk.Exists(one =>
        one.Opinion.Returns is { } id && (suspect.Opinion.Returns ?? id) == id && one.SharesTrigger(suspect)
        && confirmed.Exists(shown => shown.Opinion.Returns == id && shown.SharesTrigger(suspect)));

    /// <summary>
    /// Checks whether a changed error reply was already reported, and so needs no shrinking. A tolerated earlier report
    /// does not cover newly failing requests, or errors that the model rejects.
    /// </summary>
    private bool IsGrouped(Suspect suspect) => NameError(suspect) is { } change && _reported.Exists(one =>
        NameError(one) == change && !one.Opinion.IsCure
        && ((one.Opinion.Wrong is not null && judge.Fails(judge.Describe(one, again: null)))
            || (suspect.Expected.IsError && one.Actual.IsServerError == suspect.Actual.IsServerError
                && CoverAllFields([one], suspect) && ModelOpinion.Assess(suspect, judge.Known, judge.Listed).Wrong is null)));

    private ImmutableArray<string> ListGrouped(Suspect example) =>
    [
        .. _grouped.Where(one => one.Change == NameError(example) && one.Operation != example.Actual.Sent.Operation)
            .Select(one => one.Operation).Order(StringComparer.Ordinal),
    ];

    private Suspect? FindFirstExample(Suspect suspect) => _firstExamples.Find(one => one.Explains(suspect))
        ?? _firstExamples.Where(one => one.Sequence.Table == suspect.Sequence.Table && one.Kind == suspect.Kind)
            .ElementAtOrDefault(MaxCausesPerSymptom - 1);

    private async Task ReportAsync(Suspect suspect, CancellationToken stop)
    {
        _reported.Add(suspect with { Past = pair.ListPast(suspect.Sequence.Route) });
        if (!judge.Fails(judge.Describe(suspect, again: null)))
            return;
        _failures++;
        HasUnexcusable |= !ExitTable.MayBeExcused(suspect.Severity);
        if (_hasAnnounced || judge.Proven is not { } announce)
            return;
        var isLost = suspect.Actual.IsLost;
        if (await pair.ReplayAsync(suspect, CountHits(suspect), stop) != ReplayResult.Repeated)
            return;
        var again = isLost ? null : await pair.SendAsync(suspect.Sequence, stop);
        var difference = judge.Describe(suspect, again?.Candidate.ElementAtOrDefault(suspect.At));
        _hasAnnounced = judge.Fails(difference);
        if (_hasAnnounced)
            announce(difference);
    }

    private async Task<ReplayResult> ReplayAsync(Suspect suspect, CancellationToken stop)
    {
        var result = await pair.ReplayAsync(suspect, suspect.Actual.IsLost ? FirstLossReplays : FirstReplays, stop);
        if (result != ReplayResult.Repeated)
            ledger.Dismiss(suspect, result);
        return result;
    }

    private async Task<Suspect> ShrinkAsync(Suspect suspect, CancellationToken stop)
    {
        var shrunk = await pair.ShrinkAsync(suspect, stop);
        if (!shrunk.Actual.IsLost)
            shrunk = await pair.AddWriterAsync(shrunk, _firstExamples, stop);
        var opinion = await _fixes.AskAsync(shrunk, stop);
        if (opinion is { ConfirmedBy: null, Fixes: null } && !shrunk.Actual.IsLost && judge.FixedIds.Any()
            && (await _returns.AskAsync(shrunk, stop)).Fixes is { } id
            && judge.FixedIds.Contains(id, StringComparer.Ordinal))
            opinion = opinion with { Returns = id, Wrong = opinion.Wrong ?? $"the request file of {id} names it" };
        _shrunk.Add(shrunk with { Opinion = opinion });
        return _shrunk[^1];
    }
}
