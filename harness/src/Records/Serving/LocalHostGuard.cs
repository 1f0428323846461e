using System.Net;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>
/// Middleware that rejects non-loopback <c>Host</c> headers to prevent DNS rebinding, and sets security headers.
/// </summary>
internal static class LocalHostGuard
{
    public static Task GuardAsync(HttpContext context, RequestDelegate next)
    {
        if (!IsLocal(context.Request.Host.Host))
        {
            context.Response.StatusCode = StatusCodes.Status421MisdirectedRequest;
            return Task.CompletedTask;
        }

        var headers = context.Response.Headers;
        headers.XContentTypeOptions = "nosniff";
        headers.XFrameOptions = "DENY";
        headers.CacheControl = "no-cache";
        headers["Referrer-Policy"] = "no-referrer";
        return next(context);
    }

    private static bool IsLocal(string host) => host == "localhost" || (IPAddress.TryParse(host.Trim('[', ']'), out var address) && IPAddress.IsLoopback(address));
}
