using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Tests.Storage.Mvcc;
using Google.Protobuf;
using Step = Elastickv.Node.Replicated.RowRequest.Types.Step;

namespace Elastickv.Node.Tests.StateMachine;

public sealed class RowTransactionsTests
{
    [TestCase(20UL, "first")]
    [TestCase(21UL, "second")]
    public void A_prepare_is_skipped_only_at_the_timestamp_of_the_last_commit(ulong start, string stored) =>
        Assert.That(
        Run((Step.Prepare, 10, 0, "first"), (Step.Commit, 10, 20, ""), (Step.Prepare, start, 0, "second"),
            (Step.Commit, start, 30, "")),
        Is.EqualTo(stored));

    [Test]
    public void A_commit_passes_over_an_aborted_lock() =>
        Assert.That(Run((Step.Prepare, 10, 0, "lost"), (Step.Abort, 10, 11, ""), (Step.Commit, 10, 20, "")), Is.Null);

    [TestCase(19UL, "first")]
    [TestCase(20UL, "second")]
    public void Only_a_version_above_the_start_conflicts(ulong start, string stored) =>
        Assert.That(Run((Step.OnePhase, 10, 20, "first"), (Step.OnePhase, start, 30, "second")), Is.EqualTo(stored));

    [TestCase(20UL, 0UL, true)]
    [TestCase(30UL, 20UL, true)]
    [TestCase(30UL, 19UL, false)]
    public void A_competing_version_at_the_current_or_previous_timestamp_counts_as_success(
        ulong commit, ulong previous, bool succeeds)
    {
        using var fixture = new MvccFixture();
        var key = ByteString.CopyFromUtf8("k");
        Apply(new RowMeta(key, 20), "rival");

        Assert.That(Apply(new RowMeta(key, commit, previous), "lost"), Is.EqualTo(succeeds));
        Assert.That(fixture.Get("k"), Is.EqualTo("rival"));

        bool Apply(RowMeta meta, string value)
        {
            using var batch = fixture.Rows.BeginBatch();
            var row = new RowMutation { Key = key, Value = ByteString.CopyFromUtf8(value) };
            var request = RowTransactions.Create(Step.OnePhase, 10, meta, row);
            var applied = new RowTransactions(fixture.Store, batch).Apply(request);
            batch.Commit();
            return applied;
        }
    }

    [Test]
    public void A_locked_row_cannot_be_prepared_again() => Assert.That(
        Run((Step.Prepare, 10, 0, "first"), (Step.Prepare, 11, 0, "second"), (Step.Commit, 10, 20, "")),
        Is.EqualTo("first"));

    private static string? Run(params (Step Step, ulong Start, ulong Commit, string Value)[] steps)
    {
        using var fixture = new MvccFixture();
        foreach (var (step, start, commit, value) in steps)
        {
            var row = new RowMutation { Key = ByteString.CopyFromUtf8("k"), Value = ByteString.CopyFromUtf8(value) };
            using var batch = fixture.Rows.BeginBatch();
            new RowTransactions(fixture.Store, batch).Apply(RowTransactions.Create(step, start, commit, row.Key, row));
            batch.Commit();
        }

        return fixture.Get("k");
    }
}
