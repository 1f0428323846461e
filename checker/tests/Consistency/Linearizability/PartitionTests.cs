namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;

internal sealed class PartitionTests
{
    [TestCase(0, 1, "n1")]
    [TestCase(1, 0, "n0")]
    [TestCase(1, -1, "n1")]
    [TestCase(-1, -1, null)]
    public void A_finding_is_at_the_node_of_the_last_call_or_else_of_the_first(int first, int last, string? node) =>
        Assert.That(Sketch.Of("write 1; read 2").FindingOf("kind", "message", first, last).Node, Is.EqualTo(node));

    [Test]
    public void A_call_is_found_by_its_end() =>
        Assert.That(Enumerable.Range(0, 4).Select(Sketch.Of("write 1 @0-99; read 1").CallEndingAt), Is.EqualTo(new[] { -1, -1, 1, 0 }));
}
