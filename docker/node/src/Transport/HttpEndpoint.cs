using System.Net;
using Elastickv.Node.Configuration;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Elastickv.Node.Transport;

/// <summary>A listener for HTTP/1.1 that hands every request to one front end.</summary>
public sealed class HttpEndpoint : IAsyncDisposable
{
    private readonly IPEndPoint _endPoint;
    private readonly WebApplication _application;

    /// <param name="address">Where to listen, as <c>host:port</c>.</param>
    /// <exception cref="FormatException">The address is malformed.</exception>
    public HttpEndpoint(string address, RequestDelegate serve, long maxBodyBytes = 0)
    {
        _endPoint = HostPort.Resolve(address);
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, UnmanagedLifetime>();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options =>
        {
            options.AddServerHeader = false;
            options.Limits.MaxRequestBodySize = maxBodyBytes;
            options.Listen(_endPoint, listen => listen.Protocols = HttpProtocols.Http1);
        });
        _application = builder.Build();
        _application.Run(serve);
    }

    /// <summary>The bound address. Valid after <c>StartAsync</c>.</summary>
    public IPEndPoint LocalEndPoint =>
        new(_endPoint.Address, new Uri(_application.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First()).Port);

    /// <exception cref="IOException">The port is taken or not permitted.</exception>
    public Task StartAsync(CancellationToken cancellationToken) => _application.StartAsync(cancellationToken);

    public ValueTask DisposeAsync() => _application.DisposeAsync();

    /// <exception cref="Microsoft.AspNetCore.Http.BadHttpRequestException">It is too long, or ends early.</exception>
    public static async Task<byte[]> ReadBodyAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted);
        return body.ToArray();
    }
}
