using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>
/// Shrinks recorded requests to a small set that reproduces a wrong reply on a fresh node without faults.
/// </summary>
/// <remarks>
/// A replay counts only if the model rejects it for the same reason as the run, and the result only if that needs the
/// request which the run blamed. Otherwise the search could end at another bug of the same key.
/// </remarks>
/// <param name="model">The name of the model to check against.</param>
/// <param name="sought">The violation that a run showed.</param>
/// <param name="startNode">Replaces the node by an empty one, and returns how to connect to it.</param>
internal sealed class RequestShrinker(
    string model, Finding sought, Func<CancellationToken, Task<Func<IClient>>> startNode, TimeProvider time)
{
    /// <summary>How often a replay is sent if the bug needs a race, or shows only now and then.</summary>
    private const int RareTries = 40;

    private const int ShortestEnding = 4;

    private int _tries = 1;

    /// <summary>Whether the bug showed only when the requests were sent many times.</summary>
    public bool IsRare => _tries > 1;

    /// <summary>
    /// Shrinks the requests and confirms the violation on a second fresh node. Returns null if it does not reproduce.
    /// </summary>
    /// <param name="budget">The time after which no further replay begins on the first node.</param>
    public async Task<(List<RecordedRequest> Requests, Finding Proof)?> RunAsync(
        List<RecordedRequest> requests, TimeSpan budget, CancellationToken stop)
    {
        var (began, isBlamed) = (time.GetTimestamp(), requests.Exists(request => request.IsBlamed));
        await using (var replay = new RequestReplay(await startNode(stop), time))
        {
            var isShown = false;
            foreach (var (ending, count) in ListStarts(requests).TakeWhile(_ => !isShown && HasTime()))
            {
                _tries = count;
                isShown = await TryAsync(ending);
            }

            if (!isShown)
                return null;
            foreach (var stays in Shrinking.ListTries(() => requests.Count).TakeWhile(_ => HasTime()))
                await TryAsync([.. requests.Where((_, at) => stays(at))]);
            if (isBlamed && await FindAsync(replay, requests.FindAll(one => !one.IsBlamed), _tries, stop) is not null)
                return null;

            async Task<bool> TryAsync(List<RecordedRequest> fewer)
            {
                var shows = fewer.Exists(one => one.IsBlamed || !isBlamed)
                    && await FindAsync(replay, fewer, _tries, stop) is not null;
                requests = shows ? fewer : requests;
                return shows;
            }
        }

        // What earlier replays left behind may have been the reason.
        await using var again = new RequestReplay(await startNode(stop), time);
        return await FindAsync(again, requests, IsRare ? 10 * RareTries : 1, stop) is { } proof
            ? (requests, proof)
            : null;

        bool HasTime() => time.GetElapsedTime(began) < budget;
    }

    /// <summary>
    /// Lists the replays to begin with, the cheapest first: one request at a time, then with the run's pauses, then
    /// often and as they overlapped. Each begins with the last few requests, which also gets past earlier bugs.
    /// </summary>
    private static IEnumerable<(List<RecordedRequest> Requests, int Tries)> ListStarts(List<RecordedRequest> requests)
    {
        var paused = requests.ConvertAll(request => request with { Wave = request.Operation.Index });
        return ListEndings(paused.ConvertAll(Hurry)).Select(ending => (ending, 1))
            .Concat(ListEndings(paused).Where(RecordedRequest.HasPause).Select(ending => (ending, 1)))
            .Concat(ListEndings(requests.ConvertAll(Hurry)).Select(ending => (ending, RareTries)));

        static RecordedRequest Hurry(RecordedRequest request) => request with { Timers = [] };
    }

    private static IEnumerable<List<RecordedRequest>> ListEndings(List<RecordedRequest> requests)
    {
        for (var count = ShortestEnding; count < requests.Count; count *= 2)
            yield return requests[^count..];
        yield return requests;
    }

    private async Task<Finding?> FindAsync(
        RequestReplay replay, List<RecordedRequest> requests, int tries, CancellationToken stop)
    {
        for (var left = tries; left > 0 && requests.Count > 0; left--)
        {
            var run = new RunRecord { History = await replay.SendAsync(requests, stop), Timeline = [] };
            if (new ModelChecker(model, model).Check(run, stop).Findings.FirstOrDefault(IsSought) is { } found)
                return found;
        }

        return null;
    }

    private bool IsSought(Finding found) =>
        !found.IsDoubt && (found.Kind, found.Subject) == (sought.Kind, sought.Subject);
}
