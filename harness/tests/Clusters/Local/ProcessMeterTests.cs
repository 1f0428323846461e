using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Local;

internal sealed class ProcessMeterTests
{
    [Test]
    public async Task Profiles_are_saved_in_the_run_folder([Values] bool inMemory)
    {
        using var folder = new TestFolder();
        var options = FakeCluster.Options(folder) with { NodeCount = 1, InMemory = inMemory };
        await using var cluster = await FakeCluster.StartAsync(options);
        if (inMemory && new DirectoryInfo(folder.At("run", "nodes")).LinkTarget is null)
            Assert.Ignore("/dev/shm is missing or has less than 3 GiB free");
        var node = cluster.Node("n1");
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(server => server.Listen(FakeCluster.FlagsOf(node).Address("--pprofAddress")));
        await using var pprof = builder.Build();
        pprof.Run(context => context.Response.WriteAsync("profile", context.RequestAborted));
        await pprof.StartAsync();

        var measured = await node.Meter.TakeCheckpointAsync(default);

        Assert.That(measured?.Profiles, Is.EqualTo("profiles/n1/1"));
        Assert.That(await File.ReadAllTextAsync(folder.At("run", "profiles/n1/1/heap.pb.gz")), Is.EqualTo("profile"));
    }
}
