using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

[TestFixture]
internal sealed class ClientNamesTests
{
    [TestCase("strict", ClientKind.Strict)]
    [TestCase("raw", ClientKind.Raw)]
    [TestCase("default", ClientKind.Default)]
    public void Every_kind_has_a_name(string name, ClientKind expected) => Assert.That(ClientNames.Parse(name), Is.EqualTo(expected));

    [Test]
    public void An_unknown_client_name_is_rejected_with_the_valid_names() =>
        Assert.That(Assert.Throws<BadInputException>(() => ClientNames.Parse("jedis"))!.Message, Does.Contain("strict, raw or default"));
}
