using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

internal sealed class ReadingCallsTests
{
    [TestCase("read", "1", true, true)]
    [TestCase("get", "1", true, true)]
    [TestCase("write", "1", false, false)]
    [TestCase("dequeue", "1", false, true)]
    [TestCase("receive", "1", false, true)]
    [TestCase("drain", "[1]", false, true)]
    [TestCase("incr", "1", false, true)]
    [TestCase("txn", "[[:r 1 2] [:read 2 3]]", true, true)]
    [TestCase("txn", "[[:r 1 2] [:w 2 3]]", false, true)]
    [TestCase("txn", "[[:w 2 3]]", false, false)]
    [TestCase("txn", "[[] 1]", false, false)]
    [TestCase("txn", "[]", false, false)]
    [TestCase("txn", "nil", false, false)]
    public void Calls_are_classified_by_whether_they_only_read_and_whether_they_observe_state(string function, string text, bool onlyReads, bool shows)
    {
        var value = OperationValue.Parse(text);
        Assert.That((ReadingCalls.OnlyReads(function, value), ReadingCalls.Shows(function, value)), Is.EqualTo((onlyReads, shows)));
    }
}
