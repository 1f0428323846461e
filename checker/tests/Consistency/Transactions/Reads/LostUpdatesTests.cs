using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Reads;

internal sealed class LostUpdatesTests
{
    [TestCase("r x []; append x 1 | r x [1]; append x 2 | r y []; append y 1 | r z []; append z 1", "")]
    [TestCase("r x nil; w x 1 | r x 1; w x 2 | r y nil; w y 1 | r z nil; w z 1", "")]
    [TestCase("r x nil | r x nil; w x 1", "")]
    [TestCase("r x nil; w x 1 | fail r x nil; w x 2 | info r x nil; w x 3", "")]
    [TestCase("r x 7; w x 1 | r x 8; w x 2", "")]
    [TestCase("append x 1 | r x [1]; append x 2 | r x [1]; append x 3", "lost-update 3 5")]
    [TestCase("r x nil; w x 1 | r x nil; w x 2 | r x nil; w x 3", "lost-update 1 3, lost-update 1 5")]
    public void A_lost_update_requires_two_updates_of_the_same_version_of_a_key(string history, string expected) =>
        Assert.That(InTurn.Named(InTurn.Analysed(history, "read-committed").Log.Kept.Where(anomaly => anomaly.Name == AnomalyName.LostUpdate)), Is.EqualTo(expected));
}
