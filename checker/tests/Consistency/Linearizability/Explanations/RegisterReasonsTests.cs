using Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability.Explanations;

internal sealed class RegisterReasonsTests
{
    [TestCase("write 1; read 1; write 2; read 2; write 3")]
    [TestCase("write 1; write 1; write 2; read 1")]
    [TestCase("write 1; cas [1 2]; read 1")]
    public void There_is_no_simple_reason_without_a_conflict_of_values_that_were_plainly_written_once(string calls) => Assert.That(Reasons(calls), Is.Empty);

    [TestCase("write 7; write 1; write 2; read 1", "", "A lost write: #5 (write 2) was acknowledged, but no read ever saw it.")]
    [TestCase("write 1; write 2; read 1", "read 2", "A stale read: when #5 (read 1) began, 1 had already been overwritten.")]
    [TestCase("write 1; write 2; read 1", "cas [2 3]", "A stale read: when #5 (read 1) began, 1 had already been overwritten.")]
    [TestCase("write 1; write 2; read 1", "cas [2 3] ?; cas [1 2]; cas 2; add [2 3]", "A lost write: #3 (write 2) was acknowledged, but no read ever saw it.")]
    [TestCase("read 2; write 1; write 2", "", "An operation took effect before it was invoked or after it completed.")]
    public void A_conflict_is_classified_using_later_operations_too(string calls, string later, string name) => Assert.That(Reasons(calls, later)[^1], Is.EqualTo(name));

    private static string[] Reasons(string calls, string later = "")
    {
        var core = Sketch.Of(calls);
        return [.. new RegisterReasons(core, Sketch.Of($"{calls}; {later}"), new(core), initial: default).Find().Select(reason => reason.Text)];
    }
}
