using System.Collections.Concurrent;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Tracks whether each request from user-supplied files was sent and succeeded.</summary>
internal sealed class AddedRows(IReadOnlyList<RowOrigin> rows)
{
    /// <summary>The first successful reply to each request, or else its latest reply.</summary>
    private readonly ConcurrentDictionary<RowOrigin, Reply> _replies = new();

    public void Count(Trial trial)
    {
        foreach (var reply in trial.Baseline.Concat(trial.Candidate))
        {
            if (reply.Sent.Origin is { } row && _replies.GetValueOrDefault(row) is not { IsSuccess: true })
                _replies[row] = reply;
        }
    }

    public IEnumerable<string> Describe()
    {
        foreach (var file in rows.GroupBy(row => row.File, StringComparer.Ordinal))
        {
            yield return $"{file.Key}: {file.Count(_replies.ContainsKey)} of {file.Count()} rows were sent";
            foreach (var line in file.Select(DescribeProblem).OfType<string>().Distinct(StringComparer.Ordinal))
                yield return line;
        }
    }

    private string? DescribeProblem(RowOrigin row) => _replies.GetValueOrDefault(row) switch
    {
        null => $"{row.File}:{row.Line}: a row was not sent",
        { IsSuccess: true } => null,
        var reply =>
            $"{row.File}:{row.Line}: {reply.Sent.Operation} only ever failed: {TwinDifference.Shorten(reply.Text)}",
    };
}
