using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Operations;

internal sealed class ListReadsTests
{
    [Test]
    public void A_key_with_too_many_branches_takes_only_lists_that_agree_with_one()
    {
        var lists = new ListReads();

        var kept = Enumerable.Range(0, 100).Count(element => lists.TryAdd(0, [element], out _));

        Assert.That(kept, Is.EqualTo(ListReads.MaxBranchesOfKey));
        Assert.That(lists.AddPart(0, [99], [99]), Is.Null);
        Assert.That((lists.TryAdd(0, [5, 6], out var longer), longer), Is.EqualTo((true, new ListRead(5, 2))));
        Assert.That(lists.TryAdd(1, [99], out _), Is.True);
    }
}
