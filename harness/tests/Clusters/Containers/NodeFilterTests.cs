using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Reflection;
using DotNet.Testcontainers.Containers;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Tests.Clusters.Engine;
using Microsoft.AspNetCore.Http;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Containers;

internal sealed class NodeFilterTests
{
    [Test]
    public async Task A_host_reboot_restores_the_current_isolation([Values] bool isIsolated)
    {
        var lastCommand = "";
        await using var engine = await FakeEngine.StartAsync();
        engine.On("POST /v1.41/containers/abc/exec", async context =>
        {
            using var body = new StreamReader(context.Request.Body);
            lastCommand = await body.ReadToEndAsync(context.RequestAborted);
            context.Response.ContentType = "application/json";
            await context.Response.WriteAsync("""{"Id":"e1"}""", context.RequestAborted);
        });
        engine.Bytes("POST /v1.41/exec/e1/start", FakeEngine.Frame("done"));
        engine.Json("GET /v1.41/exec/e1/json", """{"ExitCode":0}""");
        engine.Json("POST /v1.41/containers/abc/start", "{}");
        engine.Json("GET /v1.41/containers/abc/json", """{"State":{"Running":true}}""");
        using var client = await EngineClient.ConnectAsync(engine.Address, TimeProvider.System, default);
        var toolbox = new Toolbox(client, CreateRemoteNode(), TimeProvider.System);
        var filter = new NodeFilter(toolbox, [new FilterPeer("n2", IPAddress.Parse("192.0.2.2"))]);
        await filter.SetUpAsync(default);
        await filter.SetIsolatedAsync(!isIsolated, default);
        await filter.SetIsolatedAsync(isIsolated, default);

        engine.Json("GET /v1.41/containers/abc/json", """{"State":{"Running":false}}""");
        await toolbox.ReviveAsync(default);

        Assert.That(lastCommand, Does.Contain("host-script"));
        Assert.That(lastCommand.Contains("-s 192.0.2.2 -j DROP", StringComparison.Ordinal), Is.EqualTo(isIsolated));
    }

    private static ElastickvNode CreateRemoteNode()
    {
        var container = DispatchProxy.Create<IContainer, ContainerWithId>();
        var place = new NodePlace("n1", IPAddress.Parse("192.0.2.1"), []);
        return new(place, container, container, port => new(place.Address, port)) { HostScript = "host-script" };
    }

    [SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it.")]
    internal class ContainerWithId : DispatchProxy
    {
        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) => "abc";
    }
}
