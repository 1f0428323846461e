using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>
/// Shrinks recorded requests to a small set that reproduces a violation on a fresh node without faults.
/// </summary>
/// <param name="model">The name of the model to check against.</param>
/// <param name="sought">The violation that a run showed.</param>
/// <param name="startNode">Replaces the node by an empty one, and returns how to connect to it.</param>
internal sealed class RequestShrinker(
    string model, Finding sought, Func<CancellationToken, Task<Func<IClient>>> startNode, TimeProvider time)
{
    private const int RaceTries = 40;

    /// <summary>
    /// Shrinks the requests and confirms the violation on a second fresh node. Returns null if it does not reproduce.
    /// </summary>
    /// <param name="budget">The time limit for shrinking.</param>
    public async Task<(List<RecordedRequest> Requests, Finding Proof)?> RunAsync(
        List<RecordedRequest> requests, TimeSpan budget, CancellationToken stop)
    {
        await using (var replay = new RequestReplay(await startNode(stop), time))
        {
            var began = time.GetTimestamp();
            if (!await TryAsync(requests.ConvertAll(Separate)) && !await TryAsync(requests))
                return null;
            var tries = Shrinking.ListTries(() => requests.Count).TakeWhile(_ => time.GetElapsedTime(began) < budget);
            foreach (var stays in tries)
                await TryAsync([.. requests.Where((_, at) => stays(at))]);

            async Task<bool> TryAsync(List<RecordedRequest> fewer)
            {
                var isShown = fewer.Count > 0 && await FindAsync(replay, fewer, RaceTries, stop) is not null;
                requests = isShown ? fewer : requests;
                return isShown;
            }
        }

        // What earlier replays left behind may have been the reason.
        await using var again = new RequestReplay(await startNode(stop), time);
        return await FindAsync(again, requests, 10 * RaceTries, stop) is { } proof ? (requests, proof) : null;
    }

    private static RecordedRequest Separate(RecordedRequest request) => request with { Wave = request.Operation.Index };

    private async Task<Finding?> FindAsync(
        RequestReplay replay, List<RecordedRequest> requests, int raceTries, CancellationToken stop)
    {
        for (var left = RecordedRequest.HasRace(requests) ? raceTries : 1; left > 0; left--)
        {
            var run = new RunRecord { History = await replay.SendAsync(requests, stop), Timeline = [] };
            if (new ModelChecker(model, model).Check(run, stop).Findings.FirstOrDefault(IsSought) is { } found)
                return found;
        }

        return null;
    }

    /// <summary>
    /// Checks whether a finding matches the original violation's kind and variant. Linearizability failures match by
    /// kind alone.
    /// </summary>
    private bool IsSought(Finding found) => !found.IsDoubt && found.Kind == sought.Kind
        && (found.Kind == HistoryKinds.NotLinearizable || found.Variant == sought.Variant);
}
