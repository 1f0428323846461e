using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class KeyRetirementTests
{
    [TestCase(RunEventKind.RolloutBegin, "retire-raft", true)]
    [TestCase(RunEventKind.RolloutBegin, "rotate-raft", false)]
    [TestCase(RunEventKind.Note, "retire-raft", false)]
    public void A_key_may_be_gone_once_its_step_has_begun(string kind, string name, bool expected) =>
        Assert.That(KeyRetirement.IsIn([new(1, kind, name, [], null)]), Is.EqualTo(expected));

    [TestCase(RunEventKind.RolloutEnd, "retire-raft", "unavailable: no such call", false)]
    [TestCase(RunEventKind.RolloutEnd, "retire-raft", "not done", true)]
    [TestCase(RunEventKind.RolloutEnd, "retire-raft", null, true)]
    [TestCase(RunEventKind.RolloutEnd, "rewrite", "unavailable", true)]
    [TestCase(RunEventKind.RolloutAttempt, "retire-raft", "unavailable", true)]
    public void A_retirement_step_that_was_unavailable_does_not_count(string kind, string name, string? detail, bool expected) =>
        Assert.That(KeyRetirement.IsIn([new(1, RunEventKind.RolloutBegin, "retire-raft", [], null), new(2, kind, name, [], detail)]), Is.EqualTo(expected));
}
