using System.Collections.Immutable;
using System.Text;
using Elastickv.Node.Codecs;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Routing;
using Elastickv.Node.Transport;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.AwsJson;

/// <summary>Serves the AWS JSON 1.0 protocol over HTTP/1.1, accepting any credentials.</summary>
internal static class JsonServer
{
    private const int MaxBodyBytes = 8 * 1024 * 1024;

    /// <param name="leaderMap">The protocol's address by Raft address, which only some dialects need.</param>
    /// <param name="decorate">Wraps the request handler.</param>
    /// <exception cref="FormatException">The address is malformed.</exception>
    public static HttpEndpoint At<TBody>(
        string address,
        JsonProtocol<TBody> protocol,
        CommandRouter router,
        ImmutableDictionary<string, string>? leaderMap = null,
        Func<IJsonService, IJsonService>? decorate = null)
        where TBody : RequestMembers
    {
        IJsonService service = new Routed<TBody>(protocol, router);
        service = decorate?.Invoke(service) ?? service;
        return new HttpEndpoint(address, ServeAsync, MaxBodyBytes);

        async Task ServeAsync(HttpContext context)
        {
            byte[] body = await HttpEndpoint.ReadBodyAsync(context);
            JsonReply reply = router.IsLeaderMissingFrom(leaderMap) && protocol.Dialect.LeaderUnmapped is { } unmapped
                ? unmapped
                : await AnswerAsync(context.Request.Headers["X-Amz-Target"].ToString(), body, protocol, service);
            await WriteAsync(context, reply with { Body = DriftedErrors.Reword(reply.Status, reply.Body) });
        }
    }

    private static async Task WriteAsync(HttpContext context, JsonReply reply)
    {
        context.Response.StatusCode = reply.Status;
        context.Response.ContentType = "application/x-amz-json-1.0";
        context.Response.ContentLength = reply.Body.Length;
        if (reply.ErrorType is not null)
            context.Response.Headers["x-amzn-ErrorType"] = reply.ErrorType;

        await context.Response.Body.WriteAsync(reply.Body, context.RequestAborted);
    }

    private static async Task<JsonReply> AnswerAsync<TBody>(
        string target, byte[] body, JsonProtocol<TBody> protocol, IJsonService service)
        where TBody : RequestMembers
    {
        try
        {
            if (!target.StartsWith(protocol.Target, StringComparison.Ordinal))
                throw AwsException.UnknownOperation(target);

            return await service.AnswerAsync(target[protocol.Target.Length..], body);
        }
        catch (AwsException e)
        {
            return protocol.Dialect.Refused(e.ToJson());
        }
    }

    private sealed class Routed<TBody>(JsonProtocol<TBody> protocol, CommandRouter router) : IJsonService
        where TBody : RequestMembers
    {
        public async Task<JsonReply> AnswerAsync(string operation, byte[] body)
        {
            (CommandSpec command, Arguments words) = protocol.ToCommand(operation, body);
            InnerAnswer answer = await router.CallAsync(command, words, protocol.ErrorPrefix);
            return answer.End switch
            {
                InnerEnd.Done => protocol.Dialect.Done(operation, answer.Reply),
                InnerEnd.Refused => protocol.Dialect.Refused(Json.Parse(Encoding.UTF8.GetBytes(answer.Error))),
                _ => protocol.Dialect.Failed(answer),
            };
        }
    }
}
