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
}
