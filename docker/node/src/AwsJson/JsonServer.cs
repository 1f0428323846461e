using System.Collections.Immutable;
using System.Text;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Routing;
using Elastickv.Node.Transport;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.AwsJson;

/// <summary>JSON 1.0 over HTTP/1.1, with any credentials.</summary>
internal static class JsonServer
{
    private const int MaxBodyBytes = 8 * 1024 * 1024;

    /// <param name="address">Where to listen.</param>
    /// <param name="protocol">The operations and their dialect.</param>
    /// <param name="router">The way to the leader.</param>
    /// <param name="leaderMap">The protocol's address by Raft address, which only some dialects need.</param>
    /// <exception cref="FormatException">The address is malformed.</exception>
    public static HttpEndpoint At<TBody>(
        string address,
        JsonProtocol<TBody> protocol,
        CommandRouter router,
        ImmutableDictionary<string, string>? leaderMap = null)
        where TBody : RequestMembers
    {
        return new HttpEndpoint(address, ServeAsync, MaxBodyBytes);

        async Task ServeAsync(HttpContext context)
        {
            byte[] body = await HttpEndpoint.ReadBodyAsync(context);
            JsonReply reply = router.IsLeaderMissingFrom(leaderMap) && protocol.Dialect.LeaderUnmapped is { } unmapped
                ? unmapped
                : await AnswerAsync(context.Request.Headers["X-Amz-Target"].ToString(), body, protocol, router);
            await WriteAsync(context, reply);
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
        string target, byte[] body, JsonProtocol<TBody> protocol, CommandRouter router)
        where TBody : RequestMembers
    {
        JsonDialect dialect = protocol.Dialect;
        try
        {
            if (!target.StartsWith(protocol.Target, StringComparison.Ordinal))
                throw AwsException.UnknownOperation(target);

            string operation = target[protocol.Target.Length..];
            (CommandSpec command, Arguments words) = protocol.Of(operation, body);
            InnerAnswer answer = await router.CallAsync(command, words, protocol.Refusal);
            return answer.End switch
            {
                InnerEnd.Done => dialect.Done(operation, answer.Reply),
                InnerEnd.Refused => dialect.Refused(Json.Parse(Encoding.UTF8.GetBytes(answer.Error))),
                _ => dialect.Failed(answer),
            };
        }
        catch (AwsException e)
        {
            return dialect.Refused(e.ToJson());
        }
    }
}
