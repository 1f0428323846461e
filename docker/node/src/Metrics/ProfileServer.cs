using System.Net;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Node.Configuration;
using Elastickv.Node.Transport;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.Metrics;

/// <summary>
/// Serves Go-style goroutine and heap totals on <c>--pprofAddress</c>, as text without stacks. .NET does not count
/// suspended tasks, so the goroutine total counts tasks waiting for a timer or thread.
/// </summary>
internal sealed class ProfileServer(string token)
{
    private readonly byte[] _authorization = Encoding.UTF8.GetBytes("Bearer " + token);

    /// <exception cref="RefusalException">The address is not loopback and there is no token.</exception>
    public static HttpEndpoint At(string address, string token) =>
        token.Length > 0 || IPAddress.IsLoopback(HostPort.Resolve(address).Address)
            ? new HttpEndpoint(address, new ProfileServer(token).ServeAsync)
            : throw new RefusalException($"--pprofAddress {address} is not loopback: --pprofToken is required");

    private Task ServeAsync(HttpContext context)
    {
        var given = Encoding.UTF8.GetBytes(context.Request.Headers.Authorization.ToString());
        if (token.Length > 0 && !CryptographicOperations.FixedTimeEquals(given, _authorization))
            context.Response.StatusCode = StatusCodes.Status401Unauthorized;
        else if (context.Request.Query["debug"] == "1" && Render(context.Request) is { } text)
            return context.Response.WriteAsync(text, context.RequestAborted);
        else
            context.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    }

    private static string? Render(HttpRequest request)
    {
        if (request.Query["gc"] == "1")
            GC.Collect();
        return request.Path.Value switch
        {
            "/debug/pprof/goroutine" =>
                $"goroutine profile: total {Timer.ActiveCount + ThreadPool.PendingWorkItemCount}\n",
            "/debug/pprof/heap" => $"# HeapAlloc = {GC.GetTotalMemory(forceFullCollection: false)}\n",
            _ => null,
        };
    }
}
