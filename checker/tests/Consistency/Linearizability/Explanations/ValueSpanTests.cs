using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

internal sealed class ValueSpanTests
{
    [Test]
    public void A_write_of_unknown_outcome_is_not_the_first_to_end()
    {
        var span = ValueSpan.Of(1, initial: default);

        Assert.That(span.TryAdd(Sketch.Of("write 1 ?").Calls[0], 0), Is.True);
        Assert.That(span.FirstToEnd, Is.Negative);
    }

    [Test]
    public void The_initial_value_precedes_another_only_once_that_one_is_written()
    {
        var (initial, other) = (ValueSpan.Of(0, initial: 0), ValueSpan.Of(1, initial: 0));
        Assert.That(initial.CameBefore(other), Is.False);

        other.TryAdd(Sketch.Of("write 1").Calls[0], 0);
        Assert.That((initial.CameBefore(other), other.CameBefore(initial)), Is.EqualTo((true, false)));
    }
}
