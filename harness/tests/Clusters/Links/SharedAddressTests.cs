using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Harness.Clusters.Links;
using Elastickv.Jepsen.Harness.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Links;

internal class SharedAddressTests
{
    [Test]
    public async Task A_connection_to_a_shared_address_obeys_the_links_of_its_opener()
    {
        await using var network = new LinkNetwork(["a", "b", "c"], TimeProvider.System);
        using var target = Listen();
        var openers = new Queue<string?>(["a", "b", null]);
        var shared = network.OpenShared("c", (IPEndPoint)target.LocalEndpoint, _ => Task.FromResult(openers.Dequeue()));
        await network.CutAsync("a", "c", default);

        using var fromA = await SendAsync(shared, 1);
        using var fromB = await SendAsync(shared, 2);
        using var stranger = new TcpClient();
        await stranger.ConnectAsync(shared);

        Assert.That(await ReceiveAsync(target), Is.EqualTo(2));
        Assert.That(await stranger.Client.ReceiveAsync(new byte[1]), Is.Zero, "an unknown opener is turned away");
        await network.HealAllAsync(default);
        Assert.That(await ReceiveAsync(target), Is.EqualTo(1));
    }

    [Test]
    public async Task Healing_does_not_end_an_isolation_and_isolation_is_not_counted_as_a_cut()
    {
        await using var network = new LinkNetwork(["a", "b", "c"], TimeProvider.System);
        using var target = Listen();
        await network.SetIsolatedAsync("a", isIsolated: true, default);
        await network.HealAllAsync(default);

        using var fromA = await SendAsync(network.Open("a", "c", (IPEndPoint)target.LocalEndpoint), 1);
        using var fromB = await SendAsync(network.Open("b", "c", (IPEndPoint)target.LocalEndpoint), 2);

        Assert.That(await ReceiveAsync(target), Is.EqualTo(2));
        await network.SetIsolatedAsync("a", isIsolated: false, default);
        Assert.That(await ReceiveAsync(target), Is.EqualTo(1));
        Assert.That(network.Traffic.Sum(link => link.Blocked + link.Held), Is.Zero);
    }

    [TestCase(true)]
    [TestCase(false)]
    public async Task The_opener_of_a_connection_is_found_by_its_process(bool isDualStack)
    {
        using var target = Listen();
        using var opener = isDualStack
            ? new Socket(SocketType.Stream, ProtocolType.Tcp)
            : new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await opener.ConnectAsync(target.LocalEndpoint);
        using var accepted = await target.AcceptSocketAsync();

        Assert.That(await SocketOwner.FindAsync(accepted, () => [int.MaxValue, Environment.ProcessId]), Is.EqualTo(Environment.ProcessId));
        Assert.That(await SocketOwner.FindAsync(accepted, () => [int.MaxValue]), Is.Null);
    }

    private static TcpListener Listen()
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return listener;
    }

    private static async Task<TcpClient> SendAsync(IPEndPoint address, byte value)
    {
        var client = new TcpClient();
        await client.ConnectAsync(address);
        await client.Client.SendAsync(new[] { value });
        return client;
    }

    private static async Task<byte> ReceiveAsync(TcpListener listener)
    {
        using var socket = await listener.AcceptSocketAsync();
        var received = new byte[1];
        await socket.ReceiveAsync(received);
        return received[0];
    }
}
