using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>
/// An HTTP handler for Docker calls that adds request and read timeouts and converts failures to
/// <see cref="EngineException"/>. Calls that wait by design, such as pulls and builds, have no timeout.
/// </summary>
/// <param name="throwsRefusals">
/// Whether error responses throw <see cref="EngineException"/> instead of the library's exception.
/// </param>
/// <param name="lost">Called when the Engine has stopped answering.</param>
internal sealed class EngineGuard(HttpMessageHandler inner, EngineAddress address, TimeProvider time, bool throwsRefusals, Action lost) : DelegatingHandler(inner)
{
    /// <summary>How long an ordinary call may take, on a loaded machine with a slow disk.</summary>
    private static readonly TimeSpan CallLimit = TimeSpan.FromSeconds(45);

    private static readonly string TimeoutReason = $"no answer within {CallLimit.TotalSeconds:0} s";

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var path = request.RequestUri!.AbsolutePath;
        var waits = path.EndsWith("/wait", StringComparison.Ordinal)
            || path.EndsWith("/images/create", StringComparison.Ordinal)
            || path.EndsWith("/build", StringComparison.Ordinal);
        var follows = path.EndsWith("/logs", StringComparison.Ordinal);
        // A stream may break when its container exits or its file is replaced. That does not mean the Engine is lost.
        var isStream = follows || path.EndsWith("/archive", StringComparison.Ordinal) || path.EndsWith("/start", StringComparison.Ordinal);
        using var timer = new CancellationTokenSource(waits ? Timeout.InfiniteTimeSpan : CallLimit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellationToken);
        try
        {
            var response = await base.SendAsync(request, either.Token);
            var stream = await response.Content.ReadAsStreamAsync(either.Token);
            var answer = new TimedStream(
                stream,
                waits || follows ? Timeout.InfiniteTimeSpan : CallLimit,
                time,
                e => isStream && e is not null ? e : NoAnswer(path, e is null ? TimeoutReason : e.Message, e));
            response.Content = new TimedContent(response.Content, answer);
            if (throwsRefusals && response.StatusCode >= HttpStatusCode.BadRequest)
                throw new EngineException(response.StatusCode, await MessageAsync(response, either.Token));
            return response;
        }
        catch (Exception e) when (e is HttpRequestException or IOException or SocketException)
        {
            throw NoAnswer(path, e.InnerException?.Message ?? e.Message, e);
        }
        catch (OperationCanceledException e) when (!cancellationToken.IsCancellationRequested)
        {
            throw NoAnswer(path, TimeoutReason, e);
        }
    }

    private EngineException NoAnswer(string path, string reason, Exception? cause)
    {
        lost();
        return new EngineException($"the Docker Engine at {address} does not answer ({path}: {reason}): start it, or name another with {EngineAddress.Variable}.", cause!);
    }

    private static async Task<string> MessageAsync(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        using (response)
            return EngineException.MessageOf(await response.Content.ReadAsStringAsync(cancellationToken)) ?? $"{(int)response.StatusCode} {response.ReasonPhrase}";
    }
}
