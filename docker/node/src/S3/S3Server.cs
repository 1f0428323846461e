using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Routing;
using Elastickv.Node.S3.Values;
using Elastickv.Node.Transport;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.S3;

/// <summary>S3 on <c>--s3Address</c>: path style, any credentials, no chunked signatures. Status 4xx, 501 and 503 say that nothing was done, 500 that nobody knows.</summary>
internal sealed class S3Server(CommandRouter router)
{
    private const int MaxBodyBytes = 15 * 1024 * 1024;

    /// <exception cref="FormatException">The address is malformed.</exception>
    public static HttpEndpoint At(string address, CommandRouter router) => new(address, new S3Server(router).ServeAsync, MaxBodyBytes);

    private async Task ServeAsync(HttpContext context)
    {
        S3Answer answer = await AnswerAsync(context);
        HttpResponse response = context.Response;
        response.StatusCode = answer.Status;
        foreach ((string name, string value) in answer.Headers)
            response.Headers[name] = value;
        if (answer.Status != StatusCodes.Status204NoContent)
            response.ContentLength = answer.Body.Length;
        if (!HttpMethods.IsHead(context.Request.Method))
            await response.Body.WriteAsync(answer.Body, context.RequestAborted);
    }

    private async Task<S3Answer> AnswerAsync(HttpContext context)
    {
        try
        {
            (string operation, byte[] parameters) = HttpReader.Read(context);
            byte[] body = await HttpEndpoint.ReadBodyAsync(context);
            HttpReader.Verify(context.Request, body);
            (CommandSpec command, Arguments words) = S3Commands.Of(operation, parameters, body);
            InnerAnswer answer = await router.CallAsync(command, words, S3Commands.Refusal);
            return answer.End switch
            {
                InnerEnd.Done => S3Answer.Decode(answer.Reply),
                InnerEnd.Refused => throw S3Exception.Parse(answer.Error),
                InnerEnd.NotDone => throw S3Exception.NotDone(answer.Error),
                _ => S3Answer.Of(S3Exception.Unknown(answer.Error)),
            };
        }
        catch (S3Exception e)
        {
            return S3Answer.Of(e);
        }
        catch (BadHttpRequestException e) when (e.StatusCode == StatusCodes.Status413PayloadTooLarge)
        {
            return S3Answer.Of(S3Exception.TooLarge());
        }
    }
}
