using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

internal sealed class EngineListTests
{
    [Test]
    public void Each_node_has_its_engine() =>
        Assert.That(EngineList.Parse(["n2=ssh://me@b", "n1=tcp://a:2375"]).Select(engine => $"{engine.Key} {engine.Value.Host}"), Is.EqualTo(["n1 a", "n2 b"]));

    [Test]
    public void An_empty_engine_list_is_accepted() => Assert.That(EngineList.Parse([]), Is.Empty);

    [TestCase("tcp://a:2375", "names no node")]
    [TestCase("n1=a", "use unix:///path")]
    [TestCase("n1=tcp://a:2375 n1=tcp://b:2375", "n1 twice")]
    [TestCase("n1=tcp://a:2375 n3=tcp://b:2375", "n1, n2")]
    public void An_invalid_engine_list_is_bad_input(string values, string reason) =>
        Assert.That(() => EngineList.Parse(values.Split(' ')), Throws.TypeOf<BadInputException>().With.Message.Contains(reason));
}
