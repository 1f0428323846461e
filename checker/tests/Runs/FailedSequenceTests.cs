using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

/// <summary>A real CreateTable that stored nothing, as the start of a sequence that fails at a Query.</summary>
internal sealed class FailedSequenceTests
{
    [Test]
    public void The_finding_names_the_request_that_failed()
    {
        var real = RealHistory.Read("table");
        var sent = real[4] with { Index = 0, Function = "sequence", Value = Join(4, 6, 6, 0) };
        var failed = sent with
        {
            Index = 1,
            Type = OperationType.Info,
            Error = "ResourceNotFoundException: table not found",
            Value = Join(5, 6),
        };

        var result = new PersistentErrorChecker().Check(new RunRecord { History = new([sent, failed]) }, default);

        Assert.That(result.Findings.Single().Message, Does.StartWith("Query through n3"));

        OperationValue Join(params int[] events) => OperationValue.Of([.. events.Select(at => real[at].Value[0])]);
    }
}
