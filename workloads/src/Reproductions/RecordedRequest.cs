using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>One command or API call from the history of a model-based workload.</summary>
/// <param name="Wave">Operations with the same number are sent at the same moment.</param>
/// <param name="Operation">The invocation. A transaction, script or sequence has several requests.</param>
/// <param name="Step">The request, followed by its reply or nil.</param>
internal sealed record RecordedRequest(long Wave, Operation Operation, OperationValue Step)
{
    /// <summary>
    /// Extracts the requests on a finding's key up to its last cited operation, excluding failed ones and grouping
    /// concurrent ones.
    /// </summary>
    public static List<RecordedRequest> Extract(History history, Finding finding)
    {
        var (open, calls) = (new Dictionary<int, Operation>(), new List<(Operation Begin, Operation End)>());
        foreach (var operation in history)
        {
            if (operation.Type == OperationType.Invoke && operation.Key == finding.Key)
                open[operation.Process] = operation;
            else if (open.Remove(operation.Process, out var begin) && operation.Type != OperationType.Fail)
                calls.Add((begin, operation));
        }

        var last = calls
            .Where(call => finding.Operations.Contains(call.Begin.Index) || finding.Operations.Contains(call.End.Index))
            .Select(call => call.End.Index).DefaultIfEmpty(long.MaxValue).Max();
        var (requests, wave, firstEnd) = (new List<RecordedRequest>(), 0L, -1L);
        foreach (var (begin, end) in calls.Where(call => call.Begin.Index < last).OrderBy(call => call.Begin.Index))
        {
            (wave, firstEnd) = begin.Index > firstEnd
                ? (begin.Index, end.Index)
                : (wave, Math.Min(firstEnd, end.Index));
            var steps = (end.Type == OperationType.Ok ? end : begin).Value.Items ?? [];
            requests.AddRange(steps.Select(step => new RecordedRequest(wave, begin, step)));
        }

        return requests;
    }

    /// <summary>Groups requests into concurrent batches, and those by operation.</summary>
    public static IEnumerable<List<List<RecordedRequest>>> Group(IEnumerable<RecordedRequest> requests) =>
        from request in requests
        group request by request.Wave into wave
        select wave.GroupBy(one => one.Operation.Index).Select(operation => operation.ToList()).ToList();

    public static bool HasRace(IEnumerable<RecordedRequest> requests) => Group(requests).Any(wave => wave.Count > 1);
}
