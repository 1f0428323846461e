using Elastickv.Jepsen.Checker.Consistency.Transactions.Anomalies;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Reads;

internal sealed class AppendReadsTests
{
    [TestCase("r x [7] | r x [7] | r x [7 8]", "garbage-read 1, garbage-read 5")]
    [TestCase("fail append x 1 | r x [] | r x [1] | r x [1]", "G1a 1 5")]
    public void A_wrong_element_is_reported_once_with_its_first_reader(string history, string expected) =>
        Assert.That(InTurn.Named(InTurn.Analysed(history, "read-committed").Log.Kept), Is.EqualTo(expected));

    [TestCase("append x 1 | append x 2 | r x [1]; r x [2]", true)]
    [TestCase("append x 1 | append x 2 | r x [1 2] | r x [1]; append x 3; r x [1 3]", false)]
    public void A_second_read_must_begin_with_the_elements_of_the_first(string history, bool isInternal) =>
        Assert.That(InTurn.Analysed(history, "read-committed").Log.Counts.ContainsKey(AnomalyName.Internal), Is.EqualTo(isInternal));
}
