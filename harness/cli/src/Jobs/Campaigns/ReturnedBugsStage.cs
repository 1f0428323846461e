using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Tries the candidate's confirmed bugs on an earlier build. One that only the candidate has is back, even if its fix
/// was never recorded.
/// </summary>
internal sealed class ReturnedBugsStage(CampaignOrder order, BaseBuild old) : ICampaignStage
{
    private const int MaxVoidTries = 3;

    public string Name => "returned bugs";

    public bool IsSkippedAfterFailure => true;

    private string Earlier => order.Against is null ? "the last good build" : "the base";

    /// <summary>Creates the stage, or returns null without an earlier build or an open bug.</summary>
    public static ReturnedBugsStage? Plan(CampaignOrder order) =>
        order is { RunShard: not null, Campaign.KnownIssues.IsEmpty: false }
        && (order.Against ?? order.LastGood) is { } earlier
            ? new(order, earlier)
            : null;

    /// <summary>Tries a bug on both builds in turn, for as long as that may change the ruling.</summary>
    /// <param name="tryOn">Runs the reproduction on the earlier build if given true, and else on the candidate.</param>
    /// <returns>Null if the earlier build does not reach the trigger, for example because of another bug.</returns>
    public static async Task<TriedFinding?> CompareAsync(KnownIssue issue, Func<bool, Task<ReproResult>> tryOn)
    {
        var threshold = BugTrials.IsQuick(issue) ? EvidenceThreshold.Step : EvidenceThreshold.Call;
        var found = new TriedFinding(ExitTable.Classify(issue.MainHarm), threshold, new(1, 1), default(Tally))
        {
            IsListed = true,
        };
        for (var voids = 0; voids < MaxVoidTries;)
        {
            var old = await tryOn(true);
            if (!old.ShowsBug && old.Verdict != Verdict.Valid)
            {
                voids++;
                continue;
            }

            found = found with { Base = found.Base!.Value.Add(old.ShowsBug) };
            if (old.ShowsBug || !Rule.NeedsTrial(found))
                return found;
            found = found with { Candidate = found.Candidate.Add((await tryOn(false)).ShowsBug) };
        }

        return null;
    }

    /// <summary>A bug that the earlier build has shown even once has not come back.</summary>
    public static Verdict Decide(TriedFinding found) =>
        found.Base is { Shown: > 0 } ? Verdict.Valid : FindingVerdicts.Of(found);

    /// <summary>The runs confirm further bugs, so they come first.</summary>
    public bool MayStartBeside(ICampaignStage earlier) =>
        earlier is not (RunsStage or AnswersStage { LeavesRoom: false });

    public async Task RunAsync(StageContext context)
    {
        if (order.KnownIssues.Trials is not BugTrials ours || context.Stop.IsCancellationRequested)
            return;
        var (subject, queue) = (order.Subjects[0], context.Queue);
        var theirs = new BugTrials(old.Repeat(subject.CreateTrialRequest(order.Store)), context.Output);
        await ours.RepeatDisturbedAsync(old.Repeat, queue, context.Stop);
        var shown = await ours.ReadAsync(CancellationToken.None);

        // Every shard has confirmed the bugs that are avoided. Those that have excused a finding come first.
        var excusing = context.Runs.Outcomes.SelectMany(run => run.Outcome.KnownCauses)
            .Select(cause => CauseIdentity.Of(cause).Issue).ToHashSet(StringComparer.Ordinal);
        var open = ours.Bugs.Where(shown.Confirms)
            .Where(bug => order.Shard.Number == 1 || !BugTrials.Avoids(bug) || excusing.Contains(bug.Id))
            .OrderByDescending(bug => excusing.Contains(bug.Id)).ToList();
        var decided = new ConcurrentDictionary<string, bool>(StringComparer.Ordinal);

        // A night leaves only a few minutes.
        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.Stop);
        if (order.Campaign.FillsBudget && queue.HasDeadline)
            end.CancelAfter(context.TimeLeft * 0.9);
        await ours.ForEachAsync(open, TestAsync, end.Token);
        foreach (var issue in open.Where(bug => !decided.ContainsKey(bug.Id) && !context.HasFailedFast))
        {
            // Only the earlier build can show that a bug which has excused a finding is no regression.
            var bug = new FixedBug(issue.Id, $"{Earlier} has not shown whether it is back");
            context.Journal.Add(new JournalRecord.BugTested(
                excusing.Contains(issue.Id) ? bug with { Verdict = Verdict.Unknown, Replay = Replay(issue) } : bug));
        }

        async ValueTask TestAsync(KnownIssue issue, CancellationToken stop)
        {
            var (tries, proof) = (0, default(ReproResult));
            var found = await CompareAsync(issue, async isEarlier =>
            {
                var result = await (isEarlier ? theirs : ours).TryAsync(issue, isQuick: tries++ == 0, queue, stop);
                proof = result.ShowsBug ? result : proof;
                return result;
            });
            if (found is not null && decided.TryAdd(issue.Id, value: true) && Decide(found) != Verdict.Valid)
                Report(issue, found, proof, context);
        }
    }

    private string Replay(KnownIssue issue) =>
        ShellWords.Join([Executable.Name, "repro", issue.Id, .. order.Subjects[0].GetReplayArguments(upgrades: false)]);

    private void Report(KnownIssue issue, TriedFinding found, ReproResult? proof, StageContext context)
    {
        var bug = new FixedBug(issue.Id, $"it showed in {found.Candidate} tries, and on {Earlier} in {found.Base}")
        {
            Verdict = Decide(found),
            Source = issue.Source,
            Details = [.. proof?.Details ?? []],
            Replay = Replay(issue),
        };
        context.Journal.Add(new JournalRecord.BugTested(bug));
        context.Output.WriteLine($"  {PrintableText.Of(bug.ListLines().First())}");
        context.HasFailed |= bug.Verdict == Verdict.Invalid;
    }
}
