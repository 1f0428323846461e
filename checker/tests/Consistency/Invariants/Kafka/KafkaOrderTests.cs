namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.Kafka;

internal sealed class KafkaOrderTests
{
    /// <summary>#1 and #3: a, b and c stand at 0, 2 and 4.</summary>
    private const string Log = "send [[:send k [0 a]] [:send k [2 b]] [:send k [4 c]]]; poll [[:poll {k [[0 a] [2 b] [4 c]]}]]; ";

    [TestCase("7:poll [[:poll {k [[0 a]]}]]; 7:poll [[:poll {k [[4 c]]}]]", "poll-skip #1 #5 #7: process 7 polled c of log k right after a and skipped b (#5, #7).")]
    [TestCase("7:poll [[:poll {k [[2 b]]}]]; 7:poll [[:poll {k [[0 a]]}]]", "nonmonotonic-poll #5 #7: process 7 polled a of log k after b, which has a higher offset (#5, #7).")]
    [TestCase("7:poll [[:poll {k [[2 b]]}]]; 7:assign [k]; 7:poll [[:poll {k [[0 a]]}]]", "")]
    [TestCase("7:assign [k]; 7:poll [[:poll {k [[0 a] [4 c] [2 b]]}]]", "int-poll-skip #7: process 7 polled c of log k right after a and skipped b (#7, #7).")]
    [TestCase("7:send [[:send k [6 e]]]; 7:send [[:send k [5 d]]]", "nonmonotonic-send #5 #7: process 7 sent d of log k after e, which has a higher offset (#5, #7).")]
    public void A_consumer_must_continue_from_its_last_offset_until_reassigned(string history, string expected) =>
        Assert.That(CallScript.Told("kafka", Log + history), Is.EqualTo(expected));

    [TestCase("poll [[:poll {k [[2 b] [2 b]]}]]", "int-nonmonotonic-poll #5")]
    [TestCase("send [[:send k [6 e]] [:send k [5 d]]]", "int-nonmonotonic-send #5, unseen")]
    [TestCase("send [[:send k [5 d]] [:send k [7 f]]]; send [[:send k [6 e]]]", "unseen")]
    [TestCase("txn [[:send other [1 d]] [:poll {k [[0 a] [2 b]]}]]", "unseen")]
    public void Offsets_must_increase_but_a_producer_may_see_gaps(string history, string expected) =>
        Assert.That(CallScript.Found("kafka", Log + history), Is.EqualTo(expected));
}
