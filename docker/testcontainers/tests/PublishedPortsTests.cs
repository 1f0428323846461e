using System.Net;
using Docker.DotNet.Models;

namespace Testcontainers.Elastickv.Tests;

public sealed class PublishedPortsTests
{
    [TestCase("unix:///var/run/docker.sock", null, "127.0.0.1", "127.0.0.1")]
    [TestCase("unix:///var/run/docker.sock", "localhost", "localhost", "127.0.0.1")]
    [TestCase("unix:///var/run/docker.sock", "host.docker.internal", "host.docker.internal", "")]
    [TestCase("tcp://engine.example:2375", null, "engine.example", "")]
    [TestCase("tcp://engine.example:2375", "192.0.2.7", "192.0.2.7", "")]
    public void Ports_are_bound_to_loopback_where_they_are_reached_there(string engine, string? hostOverride, string host, string bound)
    {
        var ports = new PublishedPorts(new Uri(engine), hostOverride);
        var binding = new PortBinding { HostIP = "", HostPort = "7000" };
        var bindings = new Dictionary<string, IList<PortBinding>> { ["6379/tcp"] = [binding] };

        ports.Restrict(new CreateContainerParameters { HostConfig = new HostConfig { PortBindings = bindings } });

        Assert.That((ports.Host, binding.HostIP), Is.EqualTo((host, bound)));
    }

    [TestCase("unix:///var/run/docker.sock", null, false, ExpectedResult = false)]
    [TestCase("unix:///var/run/docker.sock", "host.docker.internal", false, ExpectedResult = true)]
    [TestCase("tcp://engine.example:2375", null, false, ExpectedResult = true)]
    [TestCase("tcp://engine.example:2375", null, true, ExpectedResult = false)]
    public bool Ports_open_on_all_interfaces_only_if_allowed(string engine, string? hostOverride, bool isReachable)
    {
        var ports = new PublishedPorts(new Uri(engine), hostOverride);
        var cluster = new ClusterConfiguration { Image = "image" };

        Assert.That(IsRefused(cluster with { OpensPorts = true, BasePort = 7000 }), Is.False);
        Assert.That(IsRefused(cluster with { BasePort = 7000 }), Is.EqualTo(!ports.AreOnLoopback));
        Assert.That(IsRefused(cluster with { OnlyNode = new("n1", IPAddress.Loopback, []) }), Is.True);
        return IsRefused(cluster);

        bool IsRefused(ClusterConfiguration one)
        {
            try
            {
                ports.Check(one, isReachable);
                return false;
            }
            catch (ElastickvException refusal)
            {
                return refusal.NeedsOpenPorts;
            }
        }
    }
}
