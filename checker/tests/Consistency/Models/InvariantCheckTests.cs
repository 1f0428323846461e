using Elastickv.Jepsen.Checker.Consistency.Models;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class InvariantCheckTests
{
    [Test]
    public void A_cancelled_invariant_check_throws([Values("set-full", "counter-bounds", "expiry", "causal", "comments", "kafka", "total-queue")] string model) =>
        Assert.Throws<OperationCanceledException>(() => CallScript.Check(model, "read", cancellationToken: new CancellationToken(canceled: true)));

    [TestCase(true, 0, 1)]
    [TestCase(true, 1, 2)]
    [TestCase(false, 0, 2)]
    public void Proofs_are_shortened_for_a_second_if_explanations_are_wanted(bool explains, int secondsPerLook, int calls)
    {
        var request = new CheckRequest { Explains = explains, Clock = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromSeconds(secondsPerLook) } };

        Assert.That(CallScript.Check("kafka", "send [[:send k [0 a]]]; poll [[:poll {k [[1 a] [2 a]]}]]", request).Findings[0].Operations, Has.Length.EqualTo(calls));
    }
}
