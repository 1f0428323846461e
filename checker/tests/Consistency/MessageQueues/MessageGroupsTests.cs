using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Consistency.MessageQueues;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.MessageQueues;

internal sealed class MessageGroupsTests
{
    [TestCase("send/q [a 1]; send/q [b 2]; receive/q 2; delete?/q 2; drain/q [1]", "send q.a 1, send q.b 2, receive q.b 2, delete q.b 2, drain q.a [1], drain q.b []")]
    [TestCase("send [a 1]; receive 1; drain?", "send .a 1, receive .a 1, drain .a []")]
    [TestCase("send/q [a 1]; send!/q [b 2]; delete!/q 1; delete/q 2; receive/q; receive?/q 1; drain!/q; drain/r []", "send q.a 1")]
    public void Calls_that_may_have_taken_effect_are_split_by_message_group(string history, string expected)
    {
        var parts = new MessageGroups(CallScript.Calls(history), new Observations()).Split();

        Assert.That(string.Join(", ", parts.Select(call => $"{call.Function} {call.Key} {call.Value}")), Is.EqualTo(expected));
    }

    [TestCase("send/q [a 1]; send/q [b 1]", "not-in-model: 1 is sent to q more than once.")]
    [TestCase("send 1", "not-in-model: the FIFO queue model does not support the operation #1 (send 1 by process 0).")]
    [TestCase("send! [a 1]; receive 1", "garbage-read #3: #3 (receive 1 by process 1) received 1, which no operation could have sent.")]
    [TestCase("send [a 1]; receive", "")]
    public void Impossible_message_histories_have_the_expected_findings(string history, string expected) => Assert.That(CallScript.Told("message-queue", history), Is.EqualTo(expected));

    [TestCase("send [a 1]; send [b 2]; receive 1; receive?; drain!; drain [1 2]", "groups 2, operations 6, reads 2")]
    public void Groups_and_completed_reads_are_counted(string history, string expected) => Assert.That(CallScript.Counted("message-queue", history), Is.EqualTo(expected));
}
