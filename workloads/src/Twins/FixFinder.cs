using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Identifies which known bug a changed reply fixes, when the model cannot tell. Looks for a bug whose reproduction has
/// a similar request that fails on the baseline and passes on the candidate.
/// </summary>
/// <param name="isReversed">Whether to swap the builds, to identify a reintroduced bug.</param>
internal sealed class FixFinder(TwinPair pair, DifferenceJudge judge, bool isReversed)
{
    private readonly Dictionary<string, List<int>> _fixedRows = new(StringComparer.Ordinal);

    private List<(string Id, RequestFile File)> Files => field ??=
    [
        .. from issue in judge.Listed
           let file = judge.FindRequests(issue)
           where file is { IsAdmin: false } && file.Rows.TrueForAll(row => row.Sides.Count == 1 && !row.HalfCloses)
           select (issue.Id, file),
    ];

    /// <summary>Determines which build's reply is correct, and which known bug it fixes, if any.</summary>
    public async Task<Opinion> AskAsync(Suspect suspect, CancellationToken stop)
    {
        suspect = isReversed ? suspect with { Trial = suspect.Trial.Swap() } : suspect;
        var opinion = await judge.AssessAsync(suspect, stop);
        if (opinion is { IsRejected: false, Fixes: null })
            opinion = opinion with { Fixes = await FindAsync(suspect with { Opinion = opinion }, stop) };
        if (isReversed || opinion is not { Wrong: null, IsCure: false })
            return opinion;
        return await FindBugOfGroupsAsync(suspect, stop) is { } id ? new() { Fixes = id } : opinion;
    }

    /// <summary>
    /// Checks whether a bug's reproduction lists the baseline's error as wrong, while the candidate's reply is
    /// acceptable. Used for errors that no model covers.
    /// </summary>
    private static bool NamesRefusal(RequestRow row, Suspect suspect) =>
        suspect.Expected.IsError && Names(row, suspect.Actual.Sent.Operation)
        && row.IsWrong(suspect.Expected.Raw, Placeholders.ShownNamespace)
        && ((suspect.Opinion.IsPlausible && suspect.Actual.IsSuccess)
            || row.Check(suspect.Actual.Raw, Placeholders.ShownNamespace) == Verdict.Valid);

    private static bool Names(RequestRow? row, string? operation) =>
        row?.Text.Split(' ', '\'').Contains(operation, StringComparer.Ordinal) == true;

    /// <summary>
    /// Returns a cured bug of several groups, if the candidate now answers with them as both builds do with one.
    /// </summary>
    private async Task<string?> FindBugOfGroupsAsync(Suspect suspect, CancellationToken stop)
    {
        if (suspect.Sequence.Route.Groups == 1 || suspect.Actual.IsLost)
            return null;
        foreach (var (id, file) in Files.Where(one => (one.File.Groups ?? one.File.Route.Groups) > 1))
        {
            var rows = file.DrawRound(1).FindAll(row => row.Protocol == suspect.Sequence.Table.Protocol);
            if (rows is [] || await ListFixedOnceAsync(id, file, rows, stop) is [])
                continue;
            var plain = await pair.SendAsync(suspect.Sequence with { Route = Route.Direct }, stop);
            return plain.IsEqual && plain.Baseline.ElementAtOrDefault(suspect.At)?.Matches(suspect.Actual) == true
                ? id
                : null;
        }

        return null;
    }

    private async Task<string?> FindAsync(Suspect suspect, CancellationToken stop)
    {
        var found = new List<(string Id, int Score)>();
        foreach (var (id, file) in Files)
        {
            var rows = file.DrawRound(1).FindAll(row => row.Protocol == suspect.Sequence.Table.Protocol);
            if (!rows.Where((row, at) => row.Right.Count > 0 && Score(rows, at, suspect) > 0).Any()
                || (suspect.Opinion.ConfirmedBy is null && !rows.Exists(row => NamesRefusal(row, suspect)))
                || (file.Groups > 1 && suspect.Sequence.Route.Groups == 1))
                continue;
            var places = await ListFixedOnceAsync(id, file, rows, stop);
            found.AddRange(places.Select(at => (id, Score(rows, at, suspect))));
        }

        return found.Where(one => one.Score > 0).OrderByDescending(one => one.Score).FirstOrDefault().Id;
    }

    /// <summary>
    /// Scores how well a bug's reproduction request matches a changed reply: 2 for the same operation, plus 1 for the
    /// same preceding write.
    /// </summary>
    private static int Score(List<RequestRow> rows, int at, Suspect suspect)
    {
        var write = rows[..at].FindLast(row => row.Right.Count == 0 && !row.Sides[0][0].IsSleep);
        return (Names(rows[at], suspect.Actual.Sent.Operation) || Names(rows[at], suspect.Writer) ? 2 : 0)
            + (Names(write, suspect.Writer ?? suspect.Previous) ? 1 : 0);
    }

    private async Task<List<int>> ListFixedOnceAsync(
        string id, RequestFile file, List<RequestRow> rows, CancellationToken stop)
    {
        var key = $"{id} {rows[0].Protocol}";
        return _fixedRows[key] = _fixedRows.GetValueOrDefault(key) ?? await ListFixedAsync(file, rows, stop);
    }

    private async Task<List<int>> ListFixedAsync(RequestFile file, List<RequestRow> rows, CancellationToken stop)
    {
        const string Flag = $"--{Flags.ShardRanges}=";
        var route = file.Route with
        {
            Groups = file.Groups ?? file.Route.Groups,
            Ranges = file.NodeArguments.Find(word => word.StartsWith(Flag, StringComparison.Ordinal))?[Flag.Length..],
        };
        var sequence = new RequestSequence(rows[0].Table, [.. rows.SelectMany(row => row.Sides[0])]) { Route = route };
        var (trial, places, start) = (await pair.SendAsync(sequence, stop), new List<int>(), 0);
        trial = isReversed ? trial.Swap() : trial;
        foreach (var (at, row) in rows.Index())
        {
            if (Judge(row, trial.Baseline) == Verdict.Invalid && Judge(row, trial.Candidate) == Verdict.Valid)
                places.Add(at);
            start += row.Sides[0].Count;
        }

        return places;

        Verdict Judge(RequestRow row, List<Reply> side) => side.Skip(start).Take(row.Sides[0].Count).ToList() switch
        {
            [.., { Exit: not null }] => Verdict.Invalid,
            [] or [.., { IsLost: true }] => Verdict.Unknown,
            var replies => row.Check(new RowReply(row, [replies]).Json, pair.LastNamespace),
        };
    }
}
