using System.Collections.Immutable;
using Elastickv.Node.Codecs;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Routing;
using Elastickv.Node.S3.Values;
using Elastickv.Node.Transport;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.S3;

/// <summary>S3 on <c>--s3Address</c>: path style, any credentials, no chunked signatures.</summary>
internal sealed class S3Server(CommandRouter router, S3Dialect dialect, ImmutableDictionary<string, string>? leaderMap)
{
    private const int MaxBodyBytes = 15 * 1024 * 1024;

    /// <exception cref="FormatException">The address is malformed.</exception>
    public static HttpEndpoint At(
        string address,
        CommandRouter router,
        S3Dialect? dialect = null,
        ImmutableDictionary<string, string>? leaderMap = null) =>
        new(address, new S3Server(router, dialect ?? S3Dialect.Reference, leaderMap).ServeAsync, MaxBodyBytes);

    private async Task ServeAsync(HttpContext context)
    {
        S3Answer answer = await AnswerAsync(context);
        answer = answer with { Body = DriftedErrors.Reword(answer.Status, answer.Body) };
        HttpResponse response = context.Response;
        response.StatusCode = answer.Status;
        foreach ((string name, string value) in answer.Headers)
            response.Headers[name] = value;
        if (answer.Status != StatusCodes.Status204NoContent)
            response.ContentLength = answer.Body.Length;
        if (!HttpMethods.IsHead(context.Request.Method) && !answer.Body.IsEmpty)
            await response.Body.WriteAsync(answer.Body, context.RequestAborted);
    }

    private async Task<S3Answer> AnswerAsync(HttpContext context)
    {
        if (router.IsLeaderMissingFrom(leaderMap) && dialect.LeaderUnmapped is { } unmapped)
            return unmapped;

        string[] path = HttpReader.ReadPath(context);
        try
        {
            (string operation, byte[] parameters) = HttpReader.Read(context, dialect);
            byte[] body = await HttpEndpoint.ReadBodyAsync(context);
            HttpReader.Verify(context.Request, body);
            (CommandSpec command, Arguments words) = S3Commands.ToCommand(operation, parameters, body);
            InnerAnswer answer = await router.CallAsync(command, words, S3Commands.Refusal);
            return answer.End switch
            {
                InnerEnd.Done => dialect.Done(S3Answer.Decode(answer.Reply)),
                InnerEnd.Refused => throw S3Exception.Parse(answer.Error),
                _ => dialect.Failed(answer, operation, path),
            };
        }
        catch (S3Exception e)
        {
            return dialect.Refused(e, path);
        }
        catch (BadHttpRequestException e) when (e.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            return dialect.Refused(S3Exception.TooLarge(), path);
        }
    }
}
