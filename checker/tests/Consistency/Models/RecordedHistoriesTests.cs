using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

/// <summary>Small files that once got a wrong answer, each with the right one.</summary>
internal sealed class RecordedHistoriesTests
{
    [TestCase("queue-found-empty-twice.jsonl", "queue", null, Verdict.Invalid)]
    [TestCase("set-of-pairs.edn", "set", null, Verdict.Valid)]
    [TestCase("process-as-text.jsonl", "register", null, Verdict.Valid)]
    [TestCase("array-on-one-line.json", "register", null, Verdict.Valid)]
    [TestCase("keyword-beside-text.edn", "rw-register", null, Verdict.Valid)]
    [TestCase("fractured-read.jsonl", "list-append", "read-atomic", Verdict.Invalid)]
    [TestCase("fractured-read.jsonl", "list-append", "read-committed", Verdict.Valid)]
    [TestCase("write-skew.edn", "rw-register", "serializable", Verdict.Invalid)]
    [TestCase("long-fork.jsonl", "long-fork", null, Verdict.Invalid)]
    [TestCase("long-fork.jsonl", "rw-register", "causal-cerone", Verdict.Valid)]
    [TestCase("read-before-add.jsonl", "set-full", null, Verdict.Invalid)]
    [TestCase("read-of-nothing.jsonl", "register", null, Verdict.Valid)]
    [TestCase("foreign-add.edn", "set-full", null, Verdict.Valid)]
    [TestCase("independent-txns.edn", "list-append", null, Verdict.Valid)]
    [TestCase("bank-uneven-start.edn", "bank-balances", null, Verdict.Valid)]
    [TestCase("var-in-error.edn", "register", null, Verdict.Valid)]
    [TestCase("text-or-number.edn", "register", null, Verdict.Invalid)]
    [TestCase("cas-without-read.edn", "register", null, Verdict.Valid)]
    public async Task Recorded_histories_get_the_expected_verdict(string file, string model, string? consistency, Verdict expected)
    {
        var judgement = await JudgeAsync(file, model, consistency);

        Assert.That(judgement.Report.Result.Verdict, Is.EqualTo(expected), string.Join('\n', judgement.Report.Result.Findings));
    }

    private static async Task<Judgement> JudgeAsync(string file, string model, string? consistency)
    {
        using var input = HistoryInput.Read(typeof(RecordedHistoriesTests).Assembly.GetManifestResourceStream($"histories/{file}")!, file);
        return await new HistoryJudge(HistoryModelCatalogue.Find(model)!, SearchLimits.Default, TimeProvider.System).JudgeAsync(input, consistency, CancellationToken.None);
    }
}
