using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>
/// Sends one request of a life in any protocol. Each returns <see cref="LifeOutcome.Accepted"/> or the error, and the
/// reply as text.
/// </summary>
internal sealed partial class ClientCalls(StepContext step)
{
    [GeneratedRegex("""(?<="__type":"|<Code>)[^"<]*""", RegexOptions.None, 60_000)]
    private static partial Regex ErrorCode { get; }

    public async Task<(string Answer, string Body)> CallAsync(
        ScriptedNode node, RespCommand command, TimeSpan timeout) =>
        await node.SendAsync([command], timeout, step.Stop) is [var reply]
            ? (reply.IsError ? ErrorSignature.Of(reply.Text ?? "") : LifeOutcome.Accepted, $"{reply}")
            : (StepContext.NoAnswer, "");

    public async Task<(string Answer, string Body)> CallAsync(
        ScriptedNode node, string service, string method, byte[] request, TimeSpan timeout)
    {
        var token = service == WindowClients.BlobService ? WindowClients.BlobToken : null;
        var call = node.Ports[0].CallRawAsync(service, method, request, timeout, step.Stop, token);
        var answer = await StepContext.AnswerAsync(call);
        return (answer, answer == LifeOutcome.Accepted ? Encoding.Latin1.GetString(await call) : "");
    }

    public async Task<(string Answer, string Body)> CallAsync(
        ScriptedNode node, string protocol, string operation, TimeSpan timeout, JsonObject arguments)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(step.Stop);
        deadline.CancelAfter(timeout);
        var call = HttpCall.Create(protocol, new(operation, arguments));
        try
        {
            using var reply = await call.SendAsync(RequestSender.FindPort(node.Node, protocol), deadline.Token);
            var (status, body) = (reply.Response.StatusCode, Encoding.UTF8.GetString(reply.Body));
            var error = $"{(int)status} {ErrorCode.Match(body)}";
            return (status is HttpStatusCode.OK or HttpStatusCode.NoContent ? LifeOutcome.Accepted : error, body);
        }
        catch (HttpRequestException error) when (error.HttpRequestError == HttpRequestError.ConnectionError)
        {
            return ("the port is closed", "");
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            step.Stop.ThrowIfCancellationRequested();
            return (StepContext.NoAnswer, "");
        }
    }
}
