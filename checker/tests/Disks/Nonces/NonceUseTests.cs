using System.Text;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

internal sealed class NonceUseTests
{
    private const string Value = "CNRYk3vQ9xLr2TzB7mWc5HdY8pJf4NsG6uEa1oRi0XbVqZt";

    [Test]
    public void A_reuse_names_both_rows_and_only_the_values_of_clients()
    {
        var value = Encoding.ASCII.GetBytes(Value);
        var table = ForgedTable.Of(
            [Sketch.Applied(9), Sketch.Sealed("b", 5, body: value), Sketch.Sealed("c", 5, body: Sketch.Key(3))]);
        var run = Sketch.Run(Sketch.Node("n1").WithFile("data/n1/fsm.db/000007.sst", table)) with
        {
            Canaries = [new Canary(Phase.Phase1, "b", value, Acked: true)],
        };

        Assert.That(
            new NonceChecker().Check(run, CancellationToken.None).Findings.Single().Message,
            Does.EndWith($"the first is the row of b with the value {Value}, and the second is the row of c with no "
                + "known value (66 bytes)"));
    }
}
