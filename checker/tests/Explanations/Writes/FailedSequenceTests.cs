using System.Buffers.Text;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>A real CreateTable that stored nothing, as the start of a sequence that fails at a Query.</summary>
internal sealed class FailedSequenceTests
{
    private const string NotFound = "ResourceNotFoundException: table not found";

    [Test]
    public void The_finding_names_the_request_that_failed() => Assert.That(
        new PersistentErrorChecker().Check(Create(NotFound).ToRecord(), default).Findings.Single().Message,
        Does.StartWith("Query through n3"));

    [TestCase("nothing", ExpectedResult = "known")]
    [TestCase("no fault", ExpectedResult = "new")]
    [TestCase("another error", ExpectedResult = "new")]
    [TestCase("another entry", ExpectedResult = "new")]
    [TestCase("table stored", ExpectedResult = "new")]
    [TestCase("table used", ExpectedResult = "new")]
    public string A_table_may_be_missing_just_after_a_creation_whose_write_failed(string change)
    {
        var run = Create(change == "another error" ? "ValidationException: no" : NotFound, change == "table used");
        if (change != "no fault")
            run.During(new RunSketch().Fault(73, 91, "late-transfer", "n1"));
        if (change == "table stored")
            run.Entry(2, 3, $"!ddb|meta|table|{Base64Url.EncodeToString("jepsen-i126-lifecycle-no-table"u8)}=x");
        var request = change == "another entry" ? "PutItem" : "CreateTable*";
        var entry = new WrongStepsExplanation { Requests = [$"{request} whose write failed"] };

        return Explaining.Explain(run.ToRecord(), new("K-1", "K-1", [entry])).Labels();
    }

    private static LoggedRun Create(string error, bool isUsed = false)
    {
        var real = LoggedRun.ReadHistory("table");
        var run = new LoggedRun().Entry(1, 2, "!ddb|meta|table|b3RoZXI=x");
        var sent = real[4] with { Index = 0, Function = "sequence", Value = Join(4, 6, 6, 0) };
        var replies = isUsed ? Join(5, 7, 6) : Join(5, 6);
        run.History.AddRange(sent, sent with { Index = 1, Type = OperationType.Info, Error = error, Value = replies });
        return run;

        OperationValue Join(params int[] events) => OperationValue.Of([.. events.Select(at => real[at].Value[0])]);
    }
}
