using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Engine.Transport;

internal sealed class EngineAddressTests
{
    [Test]
    public void A_unix_socket_publishes_on_this_machine()
    {
        var address = EngineAddress.Parse("unix:///run/e.sock", "a test");

        Assert.That((address.Socket, address.Host, $"{address}"), Is.EqualTo(("/run/e.sock", "127.0.0.1", "unix:///run/e.sock")));
    }

    [TestCase("tcp://10.1.2.3:1234", null, "10.1.2.3", 1234)]
    [TestCase("tcp://engine.example", null, "engine.example", 2375)]
    [TestCase("tcp://engine.example", "/certificates", "engine.example", 2376)]
    [TestCase("ssh://me@host:22", null, "host", 2375)]
    public void A_remote_engine_publishes_ports_on_its_own_host(string text, string? certificates, string host, int port)
    {
        var address = EngineAddress.Parse(text, "a test", certificates);

        Assert.That((address.Socket, address.Host, address.Port), Is.EqualTo(((string?)null, host, port)));
    }

    [TestCase("ssh://me@host:2222", "-o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=5 -T -l me -p 2222 -- host docker system dial-stdio")]
    [TestCase("ssh://host", "-o BatchMode=yes -o ConnectTimeout=30 -o ServerAliveInterval=5 -T -- host docker system dial-stdio")]
    public void Ssh_is_called_as_the_docker_command_calls_it(string text, string expected) =>
        Assert.That(string.Join(' ', EngineDial.SshArguments(EngineAddress.Parse(text, "a test"))), Is.EqualTo(expected));

    [TestCase("npipe:////./pipe/docker_engine")]
    [TestCase("unix://")]
    [TestCase("nonsense")]
    public void An_invalid_address_is_rejected_with_its_source_and_the_expected_format(string text) =>
        Assert.That(() => EngineAddress.Parse(text, "a test"), Throws.TypeOf<EngineException>().With.Message.Contains(text).And.Message.Contains("a test").And.Message.Contains("tcp://host:port"));
}
