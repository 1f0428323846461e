using Docker.DotNet;
using StackExchange.Redis;

namespace Testcontainers.Elastickv.Tests;

/// <summary>What the README promises to an engineer who tests an application, on the Engine of this machine with the images of <c>make images</c>.</summary>
[Category("Slow")]
public sealed class ElastickvClusterTests
{
    private const string Image = "elastickv-jepsen/node";

    [OneTimeSetUp]
    public static async Task OneTimeSetUpAsync()
    {
        try
        {
            using var docker = new DockerClientBuilder().Build();
            await docker.Images.InspectImageAsync(Image);
        }
        catch (Exception e) when (e is DockerApiException or HttpRequestException or IOException or System.Net.Sockets.SocketException or TimeoutException)
        {
            if (Environment.GetEnvironmentVariable("ELASTICKV_JEPSEN_NEEDS_ENGINE") is { Length: > 0 })
                Assert.Fail(e.Message);
            Assert.Ignore($"no Docker Engine with {Image}: {e.Message}");
        }
    }

    [TestCase(1)]
    [TestCase(3, Category = "Nightly")]
    public async Task What_is_written_through_one_node_is_read_through_another(int groups)
    {
        await using var cluster = new ElastickvClusterBuilder(Image).WithNodes(3).WithGroups(groups)
            .WithEncryption().WithCleanUp(false).Build();
        await cluster.StartAsync();
        await using var first = await ConnectionMultiplexer.ConnectAsync(cluster.Nodes[0].ConnectionString);
        await using var last = await ConnectionMultiplexer.ConnectAsync(cluster.Nodes[2].ConnectionString);

        await first.GetDatabase().ExecuteAsync("SET", "z", "1");

        Assert.That($"{await last.GetDatabase().ExecuteAsync("GET", "z")}", Is.EqualTo("1"));
    }
}
