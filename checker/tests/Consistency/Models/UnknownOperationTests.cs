using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

/// <summary>No violation is proven by leaving out an operation that the model does not know.</summary>
internal sealed class UnknownOperationTests
{
    private const int Seeds = 40;

    private static IEnumerable<string> Models => HistoryModelCatalogue.All.Select(model => model.Name);

    [Test]
    [Category("Slow")]
    public void Renaming_an_operation_never_turns_valid_into_invalid([ValueSource(nameof(Models))] string model)
    {
        var valid = 0;
        for (var seed = 0; seed < Seeds; seed++)
        {
            var script = new ValidHistories(new Random(seed)).Of(model);
            var events = CallScript.Events(script);
            if (VerdictOf(model, events) != Verdict.Valid)
                continue;
            valid++;

            // The calls are sequential, so events 2n and 2n + 1 belong together.
            for (var call = 0; call < events.Count / 2; call++)
            {
                var one = VerdictOf(model, events.Select(e => e.Index / 2 == call ? Renamed(e) : e));
                Assert.That(one, Is.Not.EqualTo(Verdict.Invalid), $"call {call} of {script}");
            }

            foreach (var name in events.Select(e => e.Function).Distinct(StringComparer.Ordinal))
            {
                var all = VerdictOf(model, events.Select(e => e.Function == name ? Renamed(e) : e));
                Assert.That(all, Is.Not.EqualTo(Verdict.Invalid), $"every {name} of {script}");
            }
        }

        Assert.That(valid, Is.GreaterThanOrEqualTo(Seeds / 4), "too few valid histories to test anything");
    }

    [TestCase("set-full", "fly/y 1; read/x [7]")]
    [TestCase("set-full", "fly! 7; read [7]")]
    [TestCase("register", "fly/y 1; read/x 7")]
    [TestCase("total-queue", "fly/y 1; dequeue/x nil -> 7")]
    [TestCase("message-queue", "fly/y 1; receive/x nil -> 7")]
    [TestCase("sorted-set", "fly/y 1; read/x [[a 7]]")]
    public void An_unknown_operation_that_failed_or_has_another_key_hides_no_violation(string model, string history) =>
        Assert.That(CallScript.Check(model, history).Verdict, Is.EqualTo(Verdict.Invalid));

    [TestCase("register", "write/x 1; flush; read/x nil")]
    [TestCase("set-full", "add/x 1; flush; read/x []")]
    [TestCase("set-full", "add 1; read 1")]
    [TestCase("sorted-set", "add/x [a 1]; flush; read/x []")]
    [TestCase("bank", "read [[a 1]]; deposit [a 1]; read [[a 2]]")]
    [TestCase("visibility", "receive nil -> 1; release 1; receive nil -> 1")]
    public void An_unknown_operation_that_may_explain_a_violation_makes_the_result_unknown(string model, string history)
    {
        var result = CallScript.Check(model, history);

        Assert.That((result.Verdict, result.Findings[0].Kind), Is.EqualTo((Verdict.Unknown, "not-in-model")));
    }

    private static Operation Renamed(Operation operation) => operation with { Function = "fly" };

    private static Verdict VerdictOf(string model, IEnumerable<Operation> events)
    {
        var check = HistoryModelCatalogue.Find(model)!.Begin(new CheckRequest { Explains = false });
        foreach (var operation in events)
            check.Add(operation);
        return check.Decide(SearchLimits.Default, CancellationToken.None).Result.Verdict;
    }
}
