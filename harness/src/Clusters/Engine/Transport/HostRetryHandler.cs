namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>
/// An HTTP handler that retries unanswered Docker calls until a timeout, so that a run survives a host's reboot.
/// </summary>
/// <param name="inner">Throws an <see cref="EngineException"/> without a status for no answer.</param>
/// <param name="limit">How long the host may be unreachable.</param>
/// <param name="lost">Called when the limit has passed.</param>
internal sealed class HostRetryHandler(HttpMessageHandler inner, TimeSpan limit, TimeProvider time, Action lost) : DelegatingHandler(inner)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        try
        {
            return await Repeat.TryAsync(
                stop => base.SendAsync(request, stop),
                failure => failure is EngineException { Status: null } && time.GetElapsedTime(start) < limit,
                int.MaxValue, Pause, time, cancellationToken);
        }
        catch (EngineException e) when (e.Status is null)
        {
            lost();
            throw;
        }
    }
}
