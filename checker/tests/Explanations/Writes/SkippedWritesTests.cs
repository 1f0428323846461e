using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

public sealed class SkippedWritesTests
{
    [Test]
    public void A_skipped_write_does_not_explain_the_loss_of_a_later_write_of_its_key(
        [Values("lost-value", "stale-value", "lost-version")] string kind)
    {
        var run = new LoggedRun()
            .Entry(1, 2, "!redis|str|k=CNRYa").Calls("write k CNRYa")
            .Entry(3, 4, "!redis|str|k=CNRYb").Calls("write k CNRYb");
        var context = run.CreateContext(new SkippedEntriesExplanation());
        var finding = new Finding(kind, "") { Node = "n2", Capture = CaptureLabel.Final, Key = "k" };

        LogProofs.Apply(context, corrections =>
        {
            context.Excuse(new SkippedWrites(corrections, "n2", [run.Log[0]]).Explains);
            return 1;
        });

        Assert.That(context.Excuses(finding with { Operations = [0] }), Is.True);
        Assert.That(context.Excuses(finding with { Operations = [2] }), Is.False);
    }
}
