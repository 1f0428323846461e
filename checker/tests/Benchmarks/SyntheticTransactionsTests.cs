using Elastickv.Jepsen.Checker.Benchmarks;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Benchmarks;

internal sealed class SyntheticTransactionsTests
{
    [Test]
    public void Events_are_numbered_and_every_transaction_commits()
    {
        var events = new SyntheticTransactions(1) { Transactions = 60, ActiveKeys = 3, Clients = 4, MaxLength = 3 }.Make().ToList();
        var calls = CallTable.Pair(events);

        Assert.That(events.Select(one => (one.Index, one.Time)), Is.EqualTo(Enumerable.Range(0, 120).Select(i => ((long)i, i * 1000L))));
        Assert.That(calls.Count(call => call.IsOk), Is.EqualTo(60));
        Assert.That(calls.Select(call => call.Process).Distinct(), Is.EquivalentTo(new[] { 0, 1, 2, 3 }));
        Assert.That(calls.Select(call => call.Value.Count).Distinct(), Is.EquivalentTo(new[] { 1, 2, 3 }));
        Assert.That(calls.SelectMany(Steps).Select(step => step[1]).Distinct(), Is.EquivalentTo(new OperationValue[] { 0, 1, 2 }));
    }

    [Test]
    public void A_lone_client_reads_what_it_wrote_until_the_key_is_retired([Values] bool registers, [Values] bool snapshots)
    {
        var calls = Calls(new(1) { Transactions = 40, Clients = 1, ActiveKeys = 1, MaxWritesPerKey = 3, Registers = registers, Snapshots = snapshots });
        string[] states = registers ? ["nil", "1", "2"] : ["[]", "[1]", "[1 2]"];
        var (write, writes) = (registers ? "w" : "append", 0);
        foreach (var step in calls.SelectMany(Steps))
        {
            var (key, held) = Math.DivRem(writes, 3);
            Assert.That(step.ToString(), Is.EqualTo(ReadingCalls.IsRead(step) ? $"[r {key} {states[held]}]" : $"[{write} {key} {held + 1}]"));
            writes += ReadingCalls.IsRead(step) ? 0 : 1;
        }

        Assert.That(writes, Is.InRange(30, 70), "half of some hundred steps");
    }

    [Test]
    public void Under_snapshot_isolation_writers_may_fail_without_effect()
    {
        var calls = Calls(new(1) { Transactions = 100, Clients = 4, ActiveKeys = 1, MaxLength = 1, Snapshots = true });
        var failed = calls.Where(call => call.Outcome == OperationType.Fail).SelectMany(Steps).ToList();

        Assert.That(failed.Select(step => step[0].Text).Distinct(), Is.EqualTo(new[] { "append" }));
        Assert.That(failed.Select(step => step[2]).Intersect(Seen(calls)), Is.Empty);
    }

    [Test]
    public void An_indeterminate_transaction_retires_its_process_and_may_take_effect()
    {
        var calls = Calls(new(1) { Transactions = 200, Clients = 1, ActiveKeys = 1, MaxLength = 1, IndeterminateShare = 0.3 });
        var unknown = calls.Where(call => call.Outcome == OperationType.Info).ToList();
        var written = unknown.SelectMany(Steps).Where(step => !ReadingCalls.IsRead(step)).Select(step => step[2]).ToList();

        Assert.That(unknown, Has.Count.InRange(40, 80));
        Assert.That(unknown.Select(call => call.Process), Is.EqualTo(Enumerable.Range(0, unknown.Count)));
        Assert.That(written.Intersect(Seen(calls)).Count(), Is.InRange(written.Count / 4, written.Count * 3 / 4));
    }

    private static IEnumerable<OperationValue> Seen(CallTable calls) => calls.SelectMany(Steps).SelectMany(step => step[2].Items ?? []);

    private static IEnumerable<OperationValue> Steps(Call call) => call.Value.Items!.Value;

    private static CallTable Calls(SyntheticTransactions transactions) => CallTable.Pair(transactions.Make());
}
