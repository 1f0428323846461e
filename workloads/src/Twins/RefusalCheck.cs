using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Checks that the requests which only the candidate refuses have no effect. Its final contents must be those that both
/// builds have without these requests, whether or not the refusal is approved.
/// </summary>
internal sealed class RefusalCheck(TwinPair pair, DifferenceJudge judge)
{
    /// <summary>The first refusal that was proven to have an effect, if any.</summary>
    public List<TwinDifference> Differences { get; } = [];

    public async Task CheckAsync(Trial trial, CancellationToken stop)
    {
        // An error in an open transaction rightly discards it.
        if (Differences.Count > 0 || trial.Sequence.Requests.Any(row => row.Operation == Request.Multi)
            || await FindEffectAsync(trial, stop) is not { } effect || !await IsProvenAsync(effect, stop))
            return;
        foreach (var stays in Shrinking.ListTries(() => CountRows(effect.With.Sequence)))
        {
            var whole = effect.With.Sequence;
            var rows = whole.Requests.Where((row, at) => stays(at) || row.IsSleep || at >= CountRows(whole));
            var smaller = await pair.SendAsync(whole with { Requests = [.. rows] }, stop);
            effect = await FindEffectAsync(smaller, stop) ?? effect;
        }

        Differences.Add(Describe(effect));
        judge.Proven?.Invoke(Differences[0]);
    }

    private static int CountRows(RequestSequence sequence) => sequence.Requests.Length - sequence.FinalReads.Length;

    /// <summary>A script may fail halfway, and a server error or a time-out leaves the outcome open.</summary>
    private static List<int> ListRefused(Trial trial) =>
    [
        .. Enumerable.Range(0, CountRows(trial.Sequence)).Where(at => trial.Baseline[at].IsSuccess
            && trial.Candidate[at] is { IsError: true, IsServerError: false, MayBeFromLoad: false, IsUnsent: false }
            && trial.Sequence.Requests[at] is { Inside: null, Operation: not (Request.Script or "EVALSHA") }),
    ];

    private static bool IsComplete(Trial trial) => !trial.HasLoss && trial.Comparable == trial.Sequence.Requests.Length;

    private static bool Differ(Reply one, Reply other) => !one.MayBeFromLoad && !other.MayBeFromLoad
        && ReplyFilter.EraseIds(one.Text) != ReplyFilter.EraseIds(other.Text);

    private static TwinDifference Describe(Effect effect)
    {
        var (with, without, read) = effect;
        var (sequence, refused) = (with.Sequence, with.Sequence.Requests[ListRefused(with)[^1]]);
        var (old, now) = TwinDifference.Excerpt(without.Baseline[^read].Text, with.Candidate[^read].Text);
        var shown = sequence.Requests[..CountRows(sequence)].Add(sequence.Requests[^read]);
        return new(
            $"{sequence.Table.Protocol}: {refused.Operation} is refused, but changes the contents"
                + sequence.Route.Description,
            [.. PasteText.Format(sequence with { Requests = shown })],
            sequence.Requests[^read].Name,
            old,
            now)
        {
            Direction = Direction.Broken,
            Severity = Severity.Grave,
            Wrong = "a refused request must have no effect; the first reply is the one without that request",
        };
    }

    private async Task<Effect?> FindEffectAsync(Trial with, CancellationToken stop)
    {
        var sequence = with.Sequence;
        if (!IsComplete(with) || sequence.FinalReads.IsEmpty || ListRefused(with) is not [_, ..] refused)
            return null;
        var without = await pair.SendAsync(
            sequence with { Requests = [.. sequence.Requests.Where((_, at) => !refused.Contains(at))] }, stop);
        return Enumerable.Range(1, IsComplete(without) ? sequence.FinalReads.Length : 0)
            .Select(read => new Effect(with, without, read)).LastOrDefault(one => one.IsShown && !one.IsUnrelated);
    }

    private async Task<bool> IsProvenAsync(Effect first, CancellationToken stop)
    {
        var found = new TriedFinding(Severity.Grave, Standard.Request, new(1, 1), new Tally(0, 1));
        while (Rule.NeedsTrial(found))
        {
            var again = new Effect(
                await pair.SendAsync(first.With.Sequence, stop),
                await pair.SendAsync(first.Without.Sequence, stop),
                first.Read);
            if (!IsComplete(again.With) || !IsComplete(again.Without))
                return false;
            found = found with
            {
                Candidate = found.Candidate.Add(again.IsShown && ListRefused(again.With) is not []),
                Base = found.Base!.Value.Add(again.IsUnrelated),
            };
        }

        return Rule.Decide(found) == Ruling.Worse;
    }

    /// <param name="Read">The position of a final read, counted from the end.</param>
    private sealed record Effect(Trial With, Trial Without, int Read)
    {
        public bool IsShown => Differ(Without.Baseline[^Read], With.Candidate[^Read]);

        /// <summary>Whether the read differs even without the refused requests.</summary>
        public bool IsUnrelated => Differ(Without.Baseline[^Read], Without.Candidate[^Read]);
    }
}
