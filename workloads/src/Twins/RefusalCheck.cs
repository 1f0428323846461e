using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Checks that the requests which only the candidate refuses have no effect. It must then have the contents that both
/// builds have without these requests, whether or not the refusal is approved.
/// </summary>
internal sealed class RefusalCheck(TwinPair pair, DifferenceJudge judge)
{
    /// <summary>The first refusal that was proven to have an effect, if any.</summary>
    public List<TwinDifference> Differences { get; } = [];

    /// <param name="name">The <see cref="Request.Name"/> of the refused requests.</param>
    public async Task CheckAsync(Trial trial, string name, CancellationToken stop)
    {
        // An error in an open transaction rightly discards it.
        if (Differences.Count > 0 || trial.Sequence.Requests.Any(row => row.Operation == Request.Multi)
            || await FindEffectAsync(trial, name, stop) is not { } effect || !await IsProvenAsync(effect, stop))
            return;
        foreach (var stays in Shrinking.ListTries(() => effect.At))
        {
            var (whole, read) = (effect.With.Sequence, effect.At);
            var rows = whole.Requests.Where((row, at) => stays(at) || row.IsSleep || at >= read);
            var smaller = await pair.SendAsync(whole with { Requests = [.. rows] }, stop);
            if (await FindEffectAsync(smaller, name, stop) is { } again && again.At < read)
                effect = again;
        }

        Differences.Add(Describe(effect, name));
        judge.Proven?.Invoke(Differences[0]);
    }

    /// <summary>A script may fail halfway, and a server error or a time-out leaves the outcome open.</summary>
    private static bool IsRefused(Trial trial, int at) =>
        trial.Candidate[at] is { IsError: true, IsServerError: false, MayBeFromLoad: false, IsUnsent: false }
        && trial.Sequence.Requests[at] is { Inside: null, Operation: not (Request.Script or "EVALSHA") };

    private static bool IsComplete(Trial trial) => !trial.HasLoss && trial.Comparable == trial.Sequence.Requests.Length;

    private static bool Differ(Reply one, Reply other) => !one.MayBeFromLoad && !other.MayBeFromLoad
        && ReplyFilter.EraseIds(one.Text) != ReplyFilter.EraseIds(other.Text);

    private static TwinDifference Describe(Effect effect, string name)
    {
        var sequence = effect.With.Sequence;
        var (old, now) = TwinDifference.Excerpt(effect.Expected.Text, effect.With.Candidate[effect.At].Text);
        return new(
            $"{sequence.Table.Protocol}: {name} is refused, but changes the contents{sequence.Route.Description}",
            [.. PasteText.Format(sequence.Take(effect.At + 1))],
            sequence.Requests[effect.At].Name,
            old,
            now)
        {
            Direction = Direction.Broken,
            Severity = Severity.Grave,
            Wrong = "a refused request must have no effect; the first reply is the one without that request",
        };
    }

    private async Task<Effect?> FindEffectAsync(Trial with, string name, CancellationToken stop)
    {
        var (sequence, refused) = (with.Sequence, with.ListForks(name).Where(at => IsRefused(with, at)).ToList());
        if (!IsComplete(with) || refused is [])
            return null;
        var kept = Enumerable.Range(0, sequence.Requests.Length).Except(refused).ToList();
        var without = await pair.SendAsync(
            sequence with { Requests = [.. kept.Select(at => sequence.Requests[at])] }, stop);
        return !IsComplete(without) ? null : kept.Select((at, place) => new Effect(with, without, refused, at, place))
            .FirstOrDefault(one => one.At > refused[0] && one.IsShown && !one.IsUnrelated && one.IsOfContents);
    }

    private async Task<bool> IsProvenAsync(Effect first, CancellationToken stop)
    {
        var found = new TriedFinding(Severity.Grave, EvidenceThreshold.Request, new(1, 1), new Tally(0, 1));
        while (Rule.NeedsTrial(found))
        {
            var again = first with
            {
                With = await pair.SendAsync(first.With.Sequence, stop),
                Without = await pair.SendAsync(first.Without.Sequence, stop),
            };
            if (!IsComplete(again.With) || !IsComplete(again.Without))
                return false;
            found = found with
            {
                Candidate = found.Candidate.Add(again.IsShown),
                Base = found.Base!.Value.Add(again.IsUnrelated),
            };
        }

        return Rule.Decide(found) == Ruling.Worse;
    }

    /// <summary>A later reply, which is at <c>At</c> with the refused requests, and else at <c>Place</c>.</summary>
    private sealed record Effect(Trial With, Trial Without, List<int> Refused, int At, int Place)
    {
        public Reply Expected => Without.Baseline[Place];

        public bool IsShown => Refused.TrueForAll(at => IsRefused(With, at)) && Differ(Expected, With.Candidate[At]);

        /// <summary>Whether the reply differs even without the refused requests.</summary>
        public bool IsUnrelated => Differ(Expected, Without.Candidate[Place]);

        /// <summary>Whether it is a final read, or has other stored values.</summary>
        public bool IsOfContents => With.Sequence.Requests.Length - At <= With.Sequence.FinalReads.Length
            || !StoredValues.List(Without, Place)
                .SequenceEqual(StoredValues.List(With.Swap(), At), StringComparer.Ordinal);
    }
}
