using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class ModelCheckerTests
{
    [Test]
    public void An_unknown_model_is_refused() =>
        Assert.That(() => new ModelChecker("sums", "abacus"), Throws.ArgumentException.With.Message.StartsWith("there is no model abacus"));

    [TestCase("register", "read/x 1; read/y 1; read/z 1", 3)]
    [TestCase("sorted-set", "add [a 1]; add [b 1]; add [c 1]; read []", 3)]
    [TestCase("message-queue", "send [a 1]; send [b 2]; send [c 3]; drain []", 3)]
    [TestCase("message-queue", "send [a 1]; drain [1 2]", 1)]
    public void Every_invalid_key_is_reported_and_one_is_explained(string model, string history, int findings)
    {
        var result = Check(model, CallScript.Events(history));

        Assert.That((result.Checker, result.Verdict, result.Findings.Length, result.Explanation is not null), Is.EqualTo(("named", Verdict.Invalid, findings, true)));
    }

    [Test]
    public void A_malformed_history_is_unknown()
    {
        var result = Check("register", CallScript.Events("0:read @0-5; 0:read @1-6"));

        Assert.That((result.Verdict, result.Findings.Single().Kind), Is.EqualTo((Verdict.Unknown, "malformed-history")));
    }

    [TestCase("rw-register", "txn [[:r x 1]]", "#1")]
    [TestCase("sorted-set", "read [[a 1]]", "#1")]
    [TestCase("sorted-set", "add [a 1]; read [[b 1]]", "write 1")]
    [TestCase("message-queue", "send [a 1]; drain []; receive 2", "#3")]
    public void The_explanation_is_that_of_the_model(string model, string history, string guilty) =>
        Assert.That(Check(model, CallScript.Events(history)).Explanation?.Text, Does.Contain(guilty));

    private static CheckResult Check(string model, List<Operation> events) =>
        new ModelChecker("named", model).Check(new RunRecord { History = new History(events) }, CancellationToken.None);
}
