using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class ErrorCodeCheckerTests
{
    [TestCase("ERR raft engine: envelope cutover in progress", Verdict.Valid)]
    [TestCase("NOTLEADER leader not found", Verdict.Valid)]
    [TestCase("not sent: connect: ConnectionRefused", Verdict.Valid)]
    [TestCase("no answer: timeout", Verdict.Valid)]
    [TestCase(null, Verdict.Valid)]
    [TestCase("raft engine: envelope cutover in progress", Verdict.Invalid)]
    [TestCase("dial tcp 127.0.0.1:6379: connect: connection refused", Verdict.Invalid)]
    [TestCase("EOF", Verdict.Invalid)]
    public void An_error_of_a_node_begins_with_a_code(string? error, Verdict expected)
    {
        var operation = new Operation { Index = 1, Time = 5, Process = 0, Type = OperationType.Info, Function = "write", Key = "r1", Node = "n2", Error = error };

        var result = new ErrorCodeChecker().Check(new RunRecord { History = new History([operation]) }, CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(expected));
    }

    [Test]
    public void Errors_are_counted_and_the_first_bare_one_of_a_node_is_named()
    {
        string[] errors = ["ERR_2 fine", "bare", "", " ERR"];
        var operations = errors.Select((error, i) =>
            new Operation { Index = i, Time = 5, Process = 0, Type = OperationType.Info, Function = "write", Key = "r1", Node = "n2", Error = error });

        var result = new ErrorCodeChecker().Check(new RunRecord { History = new History([.. operations]) }, CancellationToken.None);

        Assert.That(VerifiedText.Told(result).ToString(), Is.EqualTo("""
            error-codes Invalid
            errors 4, without-code 3
            bare-error at n2 of r1 by 1: n2 replied to a write with an error that has no error code: bare

            """));
    }
}
