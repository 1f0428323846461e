using System.Net;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Node.Configuration;
using Elastickv.Node.Transport;
using Microsoft.AspNetCore.Http;

namespace Elastickv.Node.Metrics;

/// <summary>
/// Serves <c>/metrics</c> on <c>--metricsAddress</c> (spec §12.6). A non-loopback address requires
/// <c>--metricsToken</c> as a bearer token.
/// </summary>
internal sealed class MetricsServer(string token, NodeMetrics metrics)
{
    private readonly byte[] _authorization = token.Length == 0 ? [] : Encoding.UTF8.GetBytes("Bearer " + token);

    /// <param name="address">Where to listen, as <c>host:port</c>.</param>
    /// <param name="token">Empty for none.</param>
    /// <exception cref="FormatException">The address is malformed.</exception>
    public static HttpEndpoint At(string address, string token, NodeMetrics metrics) => new(address, new MetricsServer(token, metrics).ServeAsync);

    /// <summary>Requires a token if the metrics address is not loopback.</summary>
    public static void Check(string address, string token)
    {
        if (address.Length > 0 && token.Length == 0 && !IPAddress.IsLoopback(HostPort.Resolve(address).Address))
            throw new RefusalException($"--metricsAddress {address} is not loopback: --metricsToken is required");
    }

    private Task ServeAsync(HttpContext context)
    {
        HttpResponse response = context.Response;
        if (context.Request.Path != "/metrics")
        {
            response.StatusCode = StatusCodes.Status404NotFound;
            return Task.CompletedTask;
        }

        if (!IsAuthorized(context.Request.Headers.Authorization.ToString()))
        {
            response.StatusCode = StatusCodes.Status401Unauthorized;
            return Task.CompletedTask;
        }

        response.ContentType = MetricsText.ContentType;
        return response.WriteAsync(metrics.Render(), context.RequestAborted);
    }

    private bool IsAuthorized(string header) =>
        _authorization.Length == 0 || CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(header), _authorization);
}
