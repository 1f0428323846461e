using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

/// <summary>In every case, n1 accepts the call. The cluster starts with n1 and n2.</summary>
internal sealed class EarlyCallsTests
{
    [TestCase("new-kek n1", Verdict.Invalid)]
    [TestCase("new-kek n2", Verdict.Valid)]
    [TestCase("new-kek n1, new-kek n2", Verdict.Valid)]
    [TestCase("new-kek n1, removed n2", Verdict.Valid)]
    public void A_rewrap_is_unsafe_if_the_leader_has_a_KEK_that_a_member_lacks(string before, Verdict expected) =>
        Assert.That(Check(EarlyCalls.Rewrap, before), Is.EqualTo(expected));

    [Test]
    public void A_rewrap_that_kept_the_KEK_is_harmless() =>
        Assert.That(Check(EarlyCalls.Rewrap, "new-kek n1", isHarmless: true), Is.EqualTo(Verdict.Valid));

    [TestCase("rotate-storage", Verdict.Invalid)]
    [TestCase("rewrite-values, rotate-storage", Verdict.Invalid)]
    [TestCase("rotate-storage, rewrite-values", Verdict.Valid)]
    [TestCase("rotate-storage, rewrite-values, learner n2", Verdict.Valid)]
    [TestCase("rotate-storage, rewrite-values, kill n2", Verdict.Invalid)]
    [TestCase("rotate-storage, rewrite-values, removed n2, kill n2", Verdict.Valid)]
    [TestCase("rotate-storage, rewrite-values, retire-storage-key", Verdict.Invalid)]
    public void A_retirement_is_unsafe_before_the_rewrite_or_without_a_member(string before, Verdict expected) =>
        Assert.That(Check(EarlyCalls.Retirement, before), Is.EqualTo(expected));

    private static Verdict Check(string call, string before, bool? isHarmless = null)
    {
        var accepted = new AdminReplied(AdminResult.Accepted) { IsHarmless = isHarmless };
        var run = TestRun.Of([], []) with
        {
            Timeline =
            [
                new RunEvent(0, RunEventKind.NodeStart, StartReason.First, ["n1", "n2"], null),
                .. before.Split(", ").Select(Parse),
                RunEvent.Of(2, RunEventKind.ForbiddenCall, call, ["n1"], accepted),
                new RunEvent(3, RunEventKind.Healed, "", [], null),
            ],
        };
        return new AdminChecker().Check(run, CancellationToken.None).Verdict;
    }

    private static RunEvent Parse(string words) => words.Split(' ') switch
    {
        ["new-kek", var node] => RunEvent.Of(1, RunEventKind.FaultEnd, "new-kek", [node], new FaultEnded("f1", null)),
        ["removed", var node] => RunEvent.Of(
            1, RunEventKind.Note, "membership", [node], new MembershipChanged(node, MemberRole.Removed, null)),
        [var fault, var node] => new RunEvent(1, RunEventKind.FaultBegin, fault, [node], "f2"),
        _ => RunEvent.Of(1, RunEventKind.RolloutEnd, words, [], new RolloutEnded(RolloutResult.Done)),
    };
}
