using Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.Kafka;

internal sealed class KafkaStepsTests
{
    [TestCase("[]", true)]
    [TestCase("[[:send k a] [:poll] [:poll {k [[0 a]]}]]", true)]
    [TestCase("7", false)]
    [TestCase("[[]]", false)]
    [TestCase("[[:send k]]", false)]
    [TestCase("[[:poll] [:fly]]", false)]
    [TestCase("[[:poll [[k]]]]", false)]
    [TestCase("[[:poll {k [[0 a] [1]]}]]", false)]
    public void Steps_are_sends_and_polls_of_the_right_shape(string steps, bool expected) =>
        Assert.That(KafkaSteps.AreWellFormed(CallScript.Calls($"txn? {steps}")[0]), Is.EqualTo(expected));

    [Test]
    public void Messages_are_read_in_their_order_with_the_offsets_that_are_known()
    {
        var call = CallScript.Calls("txn? [[:send k a] [:poll] [:fly k z] [:poll [[k [[1 c] [2 d]]] [l [[3 e]]]]] [:send l [5 b]]]")[0];

        Assert.That((Text(KafkaSteps.Sent(0, call)), Text(KafkaSteps.Polled(0, call))), Is.EqualTo(("k[]=a l[5]=b", "k[1]=c k[2]=d l[3]=e")));
    }

    private static string Text(IEnumerable<KafkaMessage> messages) => string.Join(' ', messages.Select(message => $"{message.Key}[{message.Offset}]={message.Value}"));
}
