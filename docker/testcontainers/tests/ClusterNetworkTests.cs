using System.Net;

namespace Testcontainers.Elastickv.Tests;

public sealed class ClusterNetworkTests
{
    /// <summary>The last is kept for documentation (RFC 5737): no machine has it.</summary>
    [TestCase("127.0.0.1", ExpectedResult = true)]
    [TestCase("192.0.2.1", ExpectedResult = false)]
    public bool IsOwn_recognizes_local_addresses(string address) => ClusterNetwork.IsOwn(IPAddress.Parse(address));
}
