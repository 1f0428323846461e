using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Decides whether a difference is a known issue, wrong, or possibly intended.</summary>
internal sealed class DifferenceJudge
{
    private const string NoAnswer = "the node does not answer";
    private const int MaxReplayedExits = 3;

    /// <summary>For each known issue that has excused an exit, the first such exit.</summary>
    private readonly ConcurrentDictionary<string, TwinDifference> _excused = new(StringComparer.Ordinal);

    /// <summary>The issues that the node under test is known to have.</summary>
    public IReadOnlyList<KnownIssue> Known { get; init; } = [];

    /// <summary>The issues that the baseline may have, including those marked as fixed.</summary>
    public IReadOnlyList<KnownIssue> Listed { get; init; } = [];

    /// <summary>The request file of a listed issue; null if it has none.</summary>
    public Func<KnownIssue, RequestFile?> FindRequests { get; init; } = _ => null;

    /// <summary>Whether a difference fails the comparison, with the approvals taken into account.</summary>
    public Predicate<TwinDifference> Fails { get; init; } = _ => true;

    /// <summary>Whether a line of the approved changes covers a difference, so that it needs no replay.</summary>
    public Predicate<TwinDifference> IsApproved { get; init; } = _ => false;

    /// <summary>Receives failures as they are confirmed, on any thread, and may get each again later.</summary>
    public Action<TwinDifference>? Proven { get; init; }

    /// <summary>Shows a line about something that cannot be compared.</summary>
    public Action<string> Warn { get; init; } = _ => { };

    public IEnumerable<string> FixedIds =>
        Listed.Select(issue => issue.Id).Except(Known.Select(issue => issue.Id), StringComparer.Ordinal);

    public CorrectedReplies Corrected =>
        field ??= new([.. Listed.IntersectBy(FixedIds, issue => issue.Id, StringComparer.Ordinal)]);

    public ReproductionWriter Writer { get; init; } = new();

    /// <summary>Returns a real Redis server's replies to a sequence, or an empty list if none is available.</summary>
    public Func<RequestSequence, CancellationToken, Task<List<Reply>>> AskRedis { get; init; } =
        (_, _) => Task.FromResult<List<Reply>>([]);

    /// <summary>
    /// Returns the ID of the known issue that made both nodes exit, or null. An exit of the candidate alone never
    /// matches.
    /// </summary>
    public string? FindKnownExit(Suspect suspect)
    {
        if (!suspect.EndsBoth || KnownExits.Find(suspect.Actual.Exit, Known) is not { } id)
            return null;
        var loss = DescribeExit("both nodes", suspect.Actual.Exit!, suspect.Sequence, Resemble(id));
        _excused.TryAdd(id, loss with { SharedExit = KnownExits.FormatSignature(suspect.Actual.Exit!) });
        return id;
    }

    /// <summary>Adds the exits whose known issues turn out to have no right to excuse them.</summary>
    public async Task<TwinReport> AddUnearnedAsync(TwinReport report, ExcuseTest mayExcuse, CancellationToken stop)
    {
        foreach (var (id, loss) in _excused.Where(one => one.Value.SharedExit is null || !report.AllowsSharedExits))
        {
            if (!await mayExcuse(Known.First(issue => issue.Id == id), isGrave: false, stop))
                report = AddLoss(report, loss, count: 1, hasBase: loss.SharedExit is null);
        }

        return report;
    }

    /// <param name="again">
    /// The candidate's reply in another trial. If it differs, the approval line records the reply as varying.
    /// </param>
    public TwinDifference Describe(Suspect suspect, Reply? again)
    {
        var (old, now, name) = (suspect.Expected.Text, suspect.Actual.Text, suspect.Actual.Sent.Name);
        if (!suspect.Changes.Any(change => change.IsOfId))
            (old, now) = (ReplyFilter.EraseIds(old), ReplyFilter.EraseIds(now));
        var (expected, actual) = TwinDifference.Excerpt(old, now);
        var line = ExitTable.MayBeExcused(suspect.Severity) ? ReplyChange.CreateLine(suspect, again) : null;
        return new(suspect.Cause, [.. PasteText.Format(suspect.Sequence)], name, expected, actual)
        {
            Wrong = suspect.Opinion.Wrong ?? (suspect.HasOtherValues ? TwinDifference.OtherValues : null),
            Severity = suspect.Severity,
            ConfirmedBy = suspect.Opinion.ConfirmedBy,
            Fixes = suspect.Opinion.Fixes,
            Returns = suspect.Opinion.Returns,
            Like = suspect.Like,
            Inside = suspect.Actual.Sent.Inside,
            SharedExit = suspect.EndsBoth ? KnownExits.FormatSignature(suspect.Actual.Exit!) : null,
            Direction = line?.Direction ?? Direction.Broken,
            Subject = line?.Subject,
            Items = line is null ? [] : ReplyChange.ListItems(suspect, again),
            Approval = line is null or { Direction: Direction.New } ? null : $"{line}",
            Reproduction = suspect.NeedsPast ? null
                : !suspect.Opinion.IsCure
                ? Writer.Format(suspect.Sequence, suspect.At, suspect.Trial.Baseline, suspect.Trial.Candidate)
                : Writer.Format(suspect.Sequence, suspect.At, suspect.Trial.Candidate, suspect.Trial.Baseline),
        };
    }

    /// <summary>Checks whether only the candidate hung, or exited without a known cause.</summary>
    public bool HasFailedNode(TwinPair pair) =>
        pair.Hang is not null || pair.CandidateExits.Any(one => FindOpenBug(one.Exit) is null);

    /// <summary>
    /// Sends each sequence that has ended only the candidate to both builds again, and lets their timers run out. An
    /// exit that the base then has too is no longer the candidate's.
    /// </summary>
    public async Task ReplayExitsAsync(TwinPair pair, CancellationToken stop)
    {
        var lone = pair.CandidateExits.Where(one => one.Sequence is not null && FindOpenBug(one.Exit) is null);
        foreach (var (_, sequence) in lone.Take(MaxReplayedExits).ToList())
            await pair.SendAsync(sequence! with { Requests = sequence.Requests.Add(new(Request.Sleep, "3000")) }, stop);
    }

    /// <summary>
    /// Adds the candidate build's hangs, exits and failed decryptions to the report, even if no replay has repeated
    /// them. Exits caused by an open known bug become notes.
    /// </summary>
    public TwinReport AddExits(TwinReport report, TwinPair pair)
    {
        report = pair.Decryptions.AddTo(report);
        foreach (var (exit, sequence) in pair.CandidateExits)
        {
            var text = $"the node exited: {exit.Signature}";
            if (report.Differences.Any(one => one.Candidate.Contains(text, StringComparison.Ordinal)))
                continue;
            if (FindOpenBug(exit) is { } id)
            {
                _excused.TryAdd(id, DescribeExit($"only the {report.Candidate} node", exit, sequence, Resemble(id)));
                report = report with { Notes = report.Notes.Add($"{id} ended the {report.Candidate} node") };
                continue;
            }

            var back = KnownExits.Find(exit, Listed) is { } old ? $" ({old} is back)" : "";
            var difference = DescribeExit($"only the {report.Candidate} node", exit, sequence, back);
            var count = pair.CandidateExits.Count(one => one.Exit.Signature == exit.Signature);
            report = AddLoss(report, difference, count, hasBase: back is "");
        }

        return pair.Hang is not { } hang || report.Differences.Any(one => one.Wrong == NoAnswer)
            ? report
            : AddLoss(report, DescribeHang(hang, report.Candidate), count: 1, hasBase: true);
    }

    /// <summary>
    /// Determines which build's reply is correct, using the protocol's model, a real Redis server, and then the replies
    /// that fixed bugs name.
    /// </summary>
    public async Task<Opinion> AssessAsync(Suspect suspect, CancellationToken stop)
    {
        var opinion = await AskRefereesAsync(suspect, stop);
        if (suspect.IsUnreadable && opinion is { ConfirmedBy: null, Wrong: null })
            return new() { Wrong = "a stored value cannot be read" };
        if (opinion is not { IsRejected: false, Fixes: null })
            return opinion;
        return opinion.ConfirmedBy is null && Corrected.FindReversed(suspect) is { } id
            ? opinion with { Wrong = $"it is the reply that the fix of {id} must correct", Returns = id }
            : opinion with { Fixes = Corrected.FindFixed(suspect) };
    }

    private async Task<Opinion> AskRefereesAsync(Suspect suspect, CancellationToken stop)
    {
        if (suspect.Actual is { IsLost: true, Exit: var exit })
            return new() { Wrong = exit is null ? NoAnswer : "no request may end a node" };
        if (suspect.Actual.IsServerError && !suspect.Expected.IsServerError)
            return new() { Wrong = "a healthy node reports an error of its own" };
        var model = ModelOpinion.Assess(suspect, Known, Listed);
        if (model.Wrong is not null || suspect.Sequence.Table.Protocol != RequestTable.Redis
            || suspect.Sequence.Requests.Any(row => RawKvCall.Find(row) is not null))
            return model;
        var redis = await AskRedis(suspect.Sequence, stop);
        if (Prefers(suspect.Trial.Baseline, suspect.Actual))
            return new() { Wrong = $"redis-server answers {TwinDifference.Shorten(redis[suspect.At].Text)}" };
        return Prefers(suspect.Trial.Candidate, suspect.Expected)
            ? new() { ConfirmedBy = "redis-server", Fixes = model.Fixes }
            : model;

        bool Prefers(List<Reply> side, Reply other) => redis.Count > suspect.At && !Agrees(redis[suspect.At], other)
            && Enumerable.Range(0, suspect.At + 1).All(at => Agrees(redis[at], side[at]));
    }

    private string? FindOpenBug(NodeError exit) => KnownExits.FindSimilar(exit, Known);

    /// <param name="hasBase">False for a fixed bug, which no base excuses.</param>
    private static TwinReport AddLoss(TwinReport report, TwinDifference loss, int count, bool hasBase)
    {
        var theirs = hasBase && report.Baseline != TwinReport.Clear ? new Tally(0, count) : default(Tally?);
        var found = new TriedFinding(loss.Severity, EvidenceThreshold.Loss, new(count, count), theirs);
        return FindingVerdicts.Of(found) == Verdict.Invalid
            ? report with { Differences = report.Differences.Add(loss) }
            : report with
            {
                Differences = report.Differences.Add(loss with { IsUnconfirmed = true }),
                Doubts = report.Doubts.Add($"{loss.Cause}, once and in no replay"),
                HasUnconfirmed = true,
            };
    }

    private static string Resemble(string id) => $" (like {id}, which is unconfirmed)";

    private static TwinDifference DescribeExit(
        string who, NodeError exit, RequestSequence? sequence, string bug) => new(
        $"{who} exited{sequence?.Route.Description}: {exit.Signature}{bug}",
        sequence is null ? [] : [.. PasteText.Format(sequence)],
        "exit",
        "none like it",
        exit.ShortText)
        {
            Direction = Direction.Broken,
            Wrong = "no request may end a node, even if no replay repeats that",
        };

    private static TwinDifference DescribeHang(Suspect hang, string side) => new(
        $"{hang.Sequence.Table.Protocol}: only the {side} node stopped answering{hang.Sequence.Route.Description}",
        [.. PasteText.Format(hang.Sequence.Take(hang.At + 1))],
        hang.Actual.Sent.Name,
        TwinDifference.Shorten(hang.Expected.Text),
        hang.Actual.Text)
    {
        Direction = Direction.Broken,
        Wrong = "it timed out twice in a row while the other answered, even if a new node does not repeat that",
    };

    /// <summary>
    /// Checks whether a node's reply matches Redis's. Errors are compared by code only, and Redis's "unknown" errors
    /// never match.
    /// </summary>
    private static bool Agrees(Reply redis, Reply node) => redis.IsError && node.IsError
        ? Trial.ReadCode(redis) == Trial.ReadCode(node)
            && !redis.Text.Contains("unknown", StringComparison.OrdinalIgnoreCase)
        : redis.Matches(node);
}
