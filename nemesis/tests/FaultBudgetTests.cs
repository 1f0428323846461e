using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Execution;

namespace Elastickv.Jepsen.Nemesis.Tests;

internal sealed class FaultBudgetTests
{
    [TestCase(3, "kill n1", "slow-link n2", false, true)]
    [TestCase(3, "kill n1", "partition-halves n1", false, true)]
    [TestCase(3, "kill n1", "partition-halves n2", false, false)]
    [TestCase(3, "kill n1", "partition-halves n2", true, true)]
    [TestCase(5, "kill n1", "partition-halves n2", false, true)]
    [TestCase(3, "kill n1", "pause n1", true, false)]
    [TestCase(3, "kill n1,n2", "partition-halves n3", true, false)]
    [TestCase(5, "partition-halves n1", "wipe-sidecar n2", true, false)]
    [TestCase(5, "wipe-sidecar n1", "replace-member n2", true, false)]
    [TestCase(3, "replace-member n1", "kill n2", true, true)]
    [TestCase(3, "slow-link n1", "kill n1,n2,n3", false, true)]
    [TestCase(5, "slow-link n1", "key-service-outage n2", true, false)]
    [TestCase(5, "learner-alone n1", "reset n2", true, false)]
    public void A_fault_is_admitted_only_if_the_cluster_can_take_it(int nodes, string active, string next, bool mayCostQuorum, bool isAdmitted)
    {
        var budget = new FaultBudget(nodes);
        budget.TryEnter("f1", Parse(active), mayCostQuorum: false);

        var first = budget.TryEnter("f2", Parse(next), mayCostQuorum);
        budget.Leave("f1");

        Assert.That((first, first || budget.TryEnter("f2", Parse(next), mayCostQuorum)), Is.EqualTo((isAdmitted, true)));
    }

    [Test]
    public void No_disk_is_wiped_during_a_key_operation_and_nothing_begins_while_one_is_overdue()
    {
        var budget = new FaultBudget(3);

        budget.SetStep(isRunning: true);
        var during = (budget.TryEnter("f1", Parse("learner n1"), false), budget.TryEnter("f2", Parse("slow-link n1"), false));
        budget.SetStep(isRunning: true, isOverdue: true);

        Assert.That((during, budget.TryEnter("f3", Parse("reset n1"), false)), Is.EqualTo(((false, true), false)));
    }

    private static Fault Parse(string text) =>
        FaultCatalogue.All.Named(text.Split(' ')[0]) with { Nodes = [.. text.Split(' ')[1].Split(',')] };
}
