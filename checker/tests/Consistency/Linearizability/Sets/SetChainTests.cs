using Elastickv.Jepsen.Checker.Consistency.Linearizability.Sets;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Sets;

internal sealed class SetChainTests
{
    [Test]
    public void Reads_that_saw_the_same_share_a_step_after_the_adds_that_they_saw()
    {
        var chain = SetChain.Gather(Sketch.Of("read []; add 1; add 2; add 3 ?; read [1]; read [1]"))!;

        Assert.That(chain.Link(), Is.Null);
        Assert.That(chain.CallsByStep(), Is.EqualTo(new[] { (0, 0), (1, 1), (2, 4), (2, 5), (3, 2) }));
    }
}
