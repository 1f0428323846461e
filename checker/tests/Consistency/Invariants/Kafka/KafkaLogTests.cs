using Elastickv.Jepsen.Checker.Consistency.Invariants.Kafka;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants.Kafka;

internal sealed class KafkaLogTests
{
    [TestCase(0, 9, 2)]
    [TestCase(1, 3, 2)]
    [TestCase(2, 9, 5)]
    [TestCase(2, 5, null)]
    [TestCase(5, 9, null)]
    public void FirstBetween_excludes_both_bounds(long earlier, long later, int? expected)
    {
        var log = new KafkaLog(0);
        log.Place(At(5, call: 0));
        log.Place(At(2, call: 0));

        Assert.That(log.FirstBetween(earlier, later)?.Offset, Is.EqualTo(expected));
    }

    [TestCase(0, 4, 2)]
    [TestCase(1, 4, 1)]
    [TestCase(1, 5, 2)]
    [TestCase(1, 8, null)]
    public void The_witness_of_a_loss_is_its_sender_or_else_the_first_poll_of_the_highest_offset(int sender, long offset, int? witness)
    {
        var log = new KafkaLog(0);
        foreach (var message in new[] { At(3, call: 1), At(5, call: 1), At(2, call: 1), At(8, call: 2), At(8, call: 3), At(6, call: 4) })
            log.Poll(message);

        Assert.That(log.PolledAfter(At(offset, sender))?.Call, Is.EqualTo(witness));
    }

    private static KafkaMessage At(long offset, int call) => new(call, 0, offset, 100 + offset);
}
