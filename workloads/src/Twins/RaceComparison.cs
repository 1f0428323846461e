using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Sends two copies of each request concurrently, and reports outcomes that only the candidate produces. The outcome of
/// sending them sequentially is always allowed, so fixing a race is not reported.
/// </summary>
internal sealed class RaceComparison(TwinPair pair, Action<string> progress)
{
    private const int Rounds = 2, MaxReplays = 300, MaxDifferences = 5;

    /// <summary>
    /// How often the candidate must produce an outcome, before the baseline does once, for the outcome to count as new.
    /// An outcome that merely doubled in frequency passes once in 190,000 times.
    /// </summary>
    private static readonly int Hits = EvidenceThreshold.Race.MinSightings;

    public List<TwinDifference> Differences { get; } = [];

    /// <summary>
    /// Builds tests that send two copies of a request at once. Each form of request is tested after its usual setup and
    /// on empty data.
    /// </summary>
    public static List<RequestSequence> List(IEnumerable<RequestSequence> originals)
    {
        var all =
            from sequence in originals
            where sequence.Route == Route.Direct && !TwinSchedule.Flushes(sequence)
            from row in sequence.Requests[..^sequence.FinalReads.Length].Index()
            where row.Item is { IsSleep: false, Inside: null, Connection: 0, MayFail: false }
            from setup in (int[])[row.Index, sequence.Table.Protocol == RequestTable.Redis ? 0 : Math.Min(1, row.Index)]
            select new RequestSequence(
                sequence.Table, sequence.Requests[..setup].Add(row.Item with { RacesItself = true }));
        return [.. all.DistinctBy(one => (one.Table, Math.Min(3, one.Requests.Length), ReadForm(one.Requests[^1])))];
    }

    public async Task CompareAsync(List<RequestSequence> races, CancellationToken stop)
    {
        List<RequestSequence> all = [.. races.SelectMany(race => Enumerable.Repeat(race, Rounds))];
        var trials = (await pair.SendTogetherAsync(all, usesStore: false, stop)).Where(IsComplete);
        foreach (var same in trials.GroupBy(trial => trial.Sequence))
        {
            var seen = same.Select(trial => $"{trial.Baseline[^1].Value}");
            var odd = same.Select(trial => $"{trial.Candidate[^1].Value}").Except(seen, StringComparer.Ordinal);
            foreach (var outcome in odd)
                await ExamineAsync(same.Key, outcome, stop);
        }
    }

    private static string ReadForm(Request row) => $"{row.Operation} " + string.Join(
        ' ',
        row.Arguments.StartsWith('{') && ReplyJson.Parse(row.Arguments) is JsonObject fields
            ? fields.Select(one => one.Key)
            : row.Arguments.Split(' ').Where(word => word.Length > 1 && word.All(char.IsAsciiLetterUpper)).Take(1));

    private static bool IsComplete(Trial trial) => !trial.HasLoss && trial.Comparable == trial.Sequence.Requests.Length;

    private async Task ExamineAsync(RequestSequence race, string outcome, CancellationToken stop)
    {
        var row = race.Requests[^1] with { RacesItself = false };
        if (Differences.Count >= MaxDifferences || Differences.Exists(one => one.Operation == row.Operation))
            return;

        // Other comparisons report differences that need no race.
        var inTurn = await pair.SendAsync(race with { Requests = [.. race.Requests[..^1], row, row] }, stop);
        if (!inTurn.IsEqual || $"{Reply.Join(inTurn.Baseline[^2..]).Value}" == outcome
            || await ReplayAsync(race, outcome, stop) is null)
            return;
        progress($"Replaying a race of {row.Operation} on two new clusters");
        await pair.DiscardAsync(race.Route);
        if (await ReplayAsync(race, outcome, stop) is not { } usual)
            return;
        var cause = $"{race.Table.Protocol}: {row.Operation} beside itself has a new outcome";
        var lines = PasteText.Format(race).ToList();
        lines.Insert(lines.Count - 1, "# twice at the same moment (no single reply is right):");
        var (old, now) = TwinDifference.Excerpt(string.Join("; or ", usual), outcome);
        var line = ApprovalLine.Create(
            Direction.Changed,
            $"{race.Table.Protocol} {row.Operation}",
            [$"beside itself, gains the outcome {TwinDifference.Shorten(outcome)}"],
            $"{race.Table.Protocol}: {row.Name}",
            old: "never");
        var isFailure = IsServerError(outcome) && !usual.Any(IsServerError);
        Differences.Add(new(cause, [.. lines], row.Operation, old, now)
        {
            Wrong = isFailure ? "a healthy node reports an error of its own" : null,
            Severity = isFailure ? Severity.WrongAnswer : Severity.Change,
            Direction = line.Direction,
            Subject = line.Subject,
            Items = line.Items,
            Approval = $"{line}",
        });

        static bool IsServerError(string text) => text.Contains("error 500", StringComparison.Ordinal);
    }

    /// <summary>
    /// Repeats two concurrent requests to confirm that only the candidate produces <c>outcome</c>. Returns the
    /// baseline's outcomes if confirmed; otherwise null.
    /// </summary>
    private async Task<SortedSet<string>?> ReplayAsync(RequestSequence race, string outcome, CancellationToken stop)
    {
        var (usual, hits) = (new SortedSet<string>(StringComparer.Ordinal), 0);
        for (var count = 0; hits < Hits && count < (hits + 2) * MaxReplays / Hits; count++)
        {
            var trial = await pair.SendAsync(race, stop);
            if (!IsComplete(trial) || $"{trial.Baseline[^1].Value}" == outcome)
                return null;
            usual.Add($"{trial.Baseline[^1].Value}");
            hits += $"{trial.Candidate[^1].Value}" == outcome ? 1 : 0;
        }

        return hits == Hits ? usual : null;
    }
}
