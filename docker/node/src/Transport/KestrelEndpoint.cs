using System.Net;
using Elastickv.Node.Configuration;
using Elastickv.Node.Transport.Rpc;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Elastickv.Node.Transport;

/// <summary>
/// The listener on <c>--address</c> (spec §12.4). Serves cleartext gRPC with reflection, and raw peer streams
/// identified by a magic prefix. Map all services before starting it.
/// </summary>
public sealed class KestrelEndpoint : IAsyncDisposable
{
    private readonly string _address;
    private readonly WebApplicationBuilder _builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
    private readonly List<Action<WebApplication>> _services = [];
    private readonly StreamSwitch _streams = new();
    private WebApplication? _application;

    /// <param name="address">Where to listen, as <c>host:port</c>.</param>
    public KestrelEndpoint(string address)
    {
        _address = address;
        _builder.Services.AddSingleton<IHostLifetime, UnmanagedLifetime>();
        _builder.Services.AddGrpc(options => options.Interceptors.Add<StatusInterceptor>());
        _builder.Services.AddGrpcReflection();
    }

    /// <summary>The bound address, including any dynamically assigned port. Valid after <c>StartAsync</c>.</summary>
    public IPEndPoint LocalEndPoint { get; private set; } = new(IPAddress.None, 0);

    /// <summary>Serves a gRPC service, which derives from its generated base. A method answers an error by throwing <see cref="RpcException"/>.</summary>
    public void MapService<TService>(TService service)
        where TService : class
    {
        _builder.Services.AddSingleton(service);
        _services.Add(application => application.MapGrpcService<TService>());
    }

    /// <summary>Hands every connection that begins with <paramref name="magic"/> (4 bytes, not yet consumed) to <paramref name="handler"/>.</summary>
    public void MapStream(string magic, Func<ConnectionContext, Task> handler) => _streams.Add(magic, handler);

    /// <exception cref="FormatException">The address is malformed.</exception>
    /// <exception cref="IOException">The port is taken or not permitted.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var endPoint = HostPort.Resolve(_address);
        _builder.WebHost.UseKestrelCore().ConfigureKestrel(options =>
        {
            options.AddServerHeader = false;
            options.Listen(endPoint, listen =>
            {
                listen.Protocols = HttpProtocols.Http2;
                listen.Use(_streams.Dispatch);
            });
        });
        _application = _builder.Build();
        _application.MapGrpcReflectionService();
        foreach (var map in _services)
            map(_application);
        RouteByTable(_application);
        await _application.StartAsync(cancellationToken);
        LocalEndPoint = new IPEndPoint(endPoint.Address, BoundPort(_application));
    }

    /// <summary>Closes the port and waits for open connections to end. Cancellation resets the rest.</summary>
    internal Task DrainAsync(CancellationToken cancellationToken) =>
        _application?.StopAsync(cancellationToken) ?? Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (_application is not null)
            await _application.DisposeAsync();
    }

    /// <summary>
    /// Dispatches known gRPC methods from a dictionary. ASP.NET's router costs 5 % of startup to build, so it handles
    /// only unknown paths.
    /// </summary>
    private static void RouteByTable(WebApplication application)
    {
        var methods = ((IEndpointRouteBuilder)application).DataSources.SelectMany(source => source.Endpoints)
            .OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.RoutePattern.Parameters.Count == 0)
            .ToDictionary(endpoint => endpoint.RoutePattern.RawText!, StringComparer.Ordinal);
        application.Use((context, next) =>
        {
            if (HttpMethods.IsPost(context.Request.Method))
                context.SetEndpoint(methods.GetValueOrDefault(context.Request.Path.Value ?? ""));
            return next(context);
        });
        application.UseRouting();
    }

    private static int BoundPort(WebApplication application) =>
        new Uri(application.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.First()).Port;
}
