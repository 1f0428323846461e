using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class ReplayProofTests
{
    [TestCase(5UL, 'b', ExpectedResult = true)]
    [TestCase(5UL, 'x', ExpectedResult = false)]
    [TestCase(1UL, 'b', ExpectedResult = false)]
    public bool A_collected_version_is_confirmed_by_those_that_remain(ulong mark, char held)
    {
        var log = new LoggedRun().Entry(1, 2, "k=a").Entry(3, 4, "k=b").Log;
        var store = new GroupStore("n1", 9, mark, [(new Mutation("k", [(byte)held]), 4)]);

        return new GroupReplay(log, store).IsConfirmed(log[0], out _) && log[0].Written.Count > 0;
    }

    [TestCase("CNRYa", ExpectedResult = Verdict.Valid)]
    [TestCase("CNRYb", ExpectedResult = Verdict.Invalid)]
    public Verdict A_retry_is_dropped_only_if_it_found_the_version_of_another_write(string found)
    {
        var run = new LoggedRun().Entry(1, 2, $"!redis|str|k={found}").Entry(1, 3, "!redis|str|k=CNRYb")
            .Calls("write k CNRYa").Calls("write k CNRYb").Calls("read k CNRYa");
        run.Log[1].PreviousCommit = 2;
        run.Groups[0] = run.Groups[0] with { Store = [new(run.Log[0].Rows[0], 2)] };

        return run.Check("register", new DroppedWritesExplanation { Because = [DropReason.SameTimestamp] }).After;
    }

    [TestCase("script", "nil", 1UL, "y.b", ExpectedResult = Verdict.Valid)]
    [TestCase("multi", "nil", 1UL, "y.b", ExpectedResult = Verdict.Invalid)]
    [TestCase("script", "unwritten", 1UL, "y.b", ExpectedResult = Verdict.Invalid)]
    [TestCase("script", "nil", 2UL, "y.b", ExpectedResult = Verdict.Invalid)]
    [TestCase("script", "nil", 1UL, "y.a", ExpectedResult = Verdict.Invalid)]
    public Verdict Write_skew_is_explained_only_for_a_script_that_read_an_unlisted_key_at_its_snapshot(
        string function, string read, ulong snapshot, string listed)
    {
        var run = new LoggedRun().Entry(1, 2, "!redis|str|y.a=CNRYa").Entry(snapshot, 3, "!redis|str|y.b=CNRYb").Calls(
            "script y [[GET y.b nil] [SET y.a CNRYa OK]]", $"{function} y [[GET y.a {read}] [SET y.b CNRYb OK]]");
        run.Log[1].Reads.Add($"!redis|txn-wide-hash|{listed}");

        var (before, after) = run.Check("redis", new UncheckedReadsExplanation());

        Assert.That(before, Is.EqualTo(Verdict.Invalid));
        return after;
    }
}
