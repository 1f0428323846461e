namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Waits until a starting node responds on its ports, exits, or times out.</summary>
internal static class StartupWait
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <param name="ended">Complete when the process has exited.</param>
    /// <param name="answers">Whether the ports answer.</param>
    public static async Task<NodeStart> WaitAsync(
        Task<NodeExit> ended, Func<CancellationToken, Task<bool>> answers, TimeSpan limit, TimeProvider time, CancellationToken cancellationToken)
    {
        var ready = false;
        await Repeat.UntilAsync(async token => ended.IsCompleted || (ready = await answers(token)), Pause, limit, time, cancellationToken);
        return new NodeStart(ready, ended.IsCompleted && !ready ? await ended : null);
    }
}
