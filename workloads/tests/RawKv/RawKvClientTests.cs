using System.Net;
using System.Net.Sockets;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.RawKv;

namespace Elastickv.Jepsen.Workloads.Tests.RawKv;

internal sealed class RawKvClientTests
{
    [TestCase(false, ExpectedResult = OperationType.Fail)]
    [TestCase(true, ExpectedResult = OperationType.Info)]
    public async Task<OperationType> A_write_without_a_reply_has_failed_only_if_the_connection_was_refused(bool listens)
    {
        using var port = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        port.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        if (listens)
            port.Listen();
        await using var client =
            new RawKvClient((IPEndPoint)port.LocalEndPoint!, TimeSpan.FromSeconds(listens ? 0.3 : 30));

        return (await client.InvokeAsync(new Invocation(FunctionName.Write, "w0", OperationValue.Of("1")), default)).Type;
    }
}
