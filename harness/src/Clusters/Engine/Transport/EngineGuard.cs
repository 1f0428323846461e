using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

/// <summary>
/// Stands between Docker's client library and an Engine, and adds what that lacks: a limit on every call and on every piece of an answer, one exception for every way in
/// which an Engine may fail to answer, and the Engine's own words, in one line, for a refusal. What waits for something on purpose has no limit but its token.
/// </summary>
/// <param name="inner">The connection.</param>
/// <param name="address">For messages.</param>
/// <param name="time">The clock.</param>
/// <param name="throwsRefusals">False leaves refusals to the library.</param>
/// <param name="lost">Called when the Engine has stopped answering.</param>
internal sealed class EngineGuard(HttpMessageHandler inner, EngineAddress address, TimeProvider time, bool throwsRefusals, Action lost) : DelegatingHandler(inner)
{
    /// <summary>How long an ordinary call may take, on a loaded machine with a slow disk.</summary>
    private static readonly TimeSpan CallLimit = TimeSpan.FromSeconds(45);

    private static readonly string TooLate = $"no answer within {CallLimit.TotalSeconds:0} s";

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var path = request.RequestUri!.AbsolutePath;
        var waits = path.EndsWith("/wait", StringComparison.Ordinal)
            || path.EndsWith("/images/create", StringComparison.Ordinal)
            || path.EndsWith("/build", StringComparison.Ordinal);
        var follows = path.EndsWith("/logs", StringComparison.Ordinal);
        // What a container sends may break off with the container, or with a file that is replaced meanwhile: that is no end of the Engine.
        var isStream = follows || path.EndsWith("/archive", StringComparison.Ordinal) || path.EndsWith("/start", StringComparison.Ordinal);
        using var timer = new CancellationTokenSource(waits ? Timeout.InfiniteTimeSpan : CallLimit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timer.Token, cancellationToken);
        try
        {
            var response = await base.SendAsync(request, either.Token);
            var stream = await response.Content.ReadAsStreamAsync(either.Token);
            var answer = new TimedStream(stream, waits || follows ? Timeout.InfiniteTimeSpan : CallLimit, time, e => isStream && e is not null ? e : NoAnswer(path, e is null ? TooLate : e.Message, e));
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
            throw NoAnswer(path, TooLate, e);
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
