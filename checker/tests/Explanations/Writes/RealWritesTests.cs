using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>Cuts of runs in which the real elastickv lost or repeated a write.</summary>
internal sealed class RealWritesTests
{
    private static readonly Dictionary<string, IssueExplanation> Kinds = new(StringComparer.Ordinal)
    {
        ["lost"] = new LostUpdatesExplanation(),
        ["skipped"] = new DroppedWritesExplanation { Because = [DropReason.PrepareSkipped] },
        ["aborted"] = new DroppedWritesExplanation { Because = [DropReason.LockAborted] },
        ["same"] = new DroppedWritesExplanation { Because = [DropReason.SameTimestamp] },
        ["repeated"] = new RepeatedWritesExplanation { Times = 4 },
    };

    private static readonly string[][] Cuts =
    [
        ["append", "list-append", "lost"],
        ["balance", "bank-balances", "lost"],
        ["deduplication", "sqs", "lost"],
        ["debit", "bank-balances", "skipped"],
        ["register", "register", "skipped"],
        ["member", "set", "aborted"],
        ["forward", "register", "repeated"],
    ];

    [TestCaseSource(nameof(Cuts))]
    [Category("Slow")]
    public void A_further_loss_in_the_same_key_stays_a_violation(string cut, string model, string kind)
    {
        var run = LoggedRun.Read(cut);
        var last = run.History.FindLastIndex(one =>
            one.Type == OperationType.Ok && ReadingCalls.OnlyReads(one.Function, one.Value));
        var value = run.History[last].Value;
        run.History[last] = run.History[last] with
        {
            Value = model switch
            {
                "bank-balances" => OperationValue.Of(
                    [OperationValue.Of(value[0][0], value[0][1].Integer!.Value - 1), .. value.Items!.Value[1..]]),
                "set" => OperationValue.Of([.. value.Items!.Value[1..]]),
                "register" => OperationValue.Nil,
                "sqs" => WithReply(OperationValue.Of(value[0][2].Text!.Replace('5', '4'))),
                _ => WithReply(OperationValue.Parse("[]")),
            },
        };

        Assert.That(run.Check(model, Kinds[kind]).After, Is.EqualTo(Verdict.Invalid));

        OperationValue WithReply(OperationValue reply) =>
            OperationValue.Of([OperationValue.Of(value[0][0], value[0][1], reply)]);
    }

    [TestCase("lost-version", "one-identity", DropReason.SharedIdentity, ExpectedResult = true)]
    [TestCase("value-twice", "mixed-items", DropReason.SharedIdentity, ExpectedResult = true)]
    [TestCase("failed-value", "mixed-items", DropReason.SharedIdentity, ExpectedResult = true)]
    [TestCase("canary-leak", "mixed-items", DropReason.SharedIdentity, ExpectedResult = false)]
    [TestCase("lost-version", "mixed-items", DropReason.LockAborted, ExpectedResult = false)]
    [TestCase("lost-version", "other-group", DropReason.SharedIdentity, ExpectedResult = false)]
    [TestCase("part-missing", "lock-aborted", DropReason.LockAborted, ExpectedResult = true)]
    [TestCase("part-missing", "lock-aborted", DropReason.LockHidden, ExpectedResult = false)]
    public bool A_disk_may_differ_only_in_the_rows_that_were_mixed_or_dropped(
        string kind, string cut, DropReason reason)
    {
        var (run, entry) = (LoggedRun.Read(cut), new DroppedWritesExplanation { Because = [reason] });
        var context = run.CreateContext(entry);
        context.Apply(entry);
        var finding = new Finding(kind, "") { IsDoubt = kind == "part-missing", Key = "other", Operations = [-1] };

        Assert.That(context.Excuses(finding), Is.False);
        return context.Excuses(
            finding with { Key = run.History[0].Key, Operations = [.. run.History.Select(one => one.Index)] });
    }

    [Test]
    public void The_second_write_with_the_same_commit_timestamp_is_treated_as_skipped()
    {
        var run = LoggedRun.Read("timestamp");

        Assert.That(run.Check("register", Kinds["same"], out var outcome).After, Is.EqualTo(Verdict.Valid));
        Assert.That(run.Log.Single(request => request.Outcome == RequestOutcome.Skipped).Index, Is.EqualTo(249));
        Assert.That(outcome.Excused.Single().Count, Is.EqualTo(1));
    }

    [Test]
    public void A_repeated_write_that_was_sent_to_the_leader_is_new()
    {
        var run = LoggedRun.Read("forward");
        for (var at = 0; at < run.History.Count; at++)
            run.History[at] = run.History[at] with { Node = run.Groups[0].Leaders[2] };

        Assert.That(run.Check("register", Kinds["repeated"]).After, Is.EqualTo(Verdict.Invalid));
    }
}
