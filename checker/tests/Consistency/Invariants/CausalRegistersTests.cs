using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class CausalRegistersTests
{
    /// <summary>Each word is an operation of one process, <c>process:key=value</c> a write and <c>process:key?value</c> a read; one after the other.</summary>
    [TestCase("1:x=1 2:x?1 2:y=2 3:y?2 3:x?1", null, TestName = "What follows is seen")]
    [TestCase("1:x=1 2:x?1 2:y=2 3:y?2 3:x?nil", "causality-violation", TestName = "What something seen follows from is missed")]
    [TestCase("1:x=1 1:x=2 2:x?2 2:x?1", "causality-violation", TestName = "A process goes back")]
    [TestCase("1:x=1 2:x=2 3:x?1 3:x?2 4:x?2 4:x?1", null, TestName = "Writes that do not follow from each other are seen in any order")]
    [TestCase("1:x=1 1:x?nil", "causality-violation", TestName = "A process misses its own write")]
    [TestCase("1:x?7", "garbage-read", TestName = "Nobody wrote it")]
    [TestCase("1:x?2 1:y=1 2:y?1 2:x=2", "causal-cycle", TestName = "A read follows from itself")]
    [TestCase("1:x?0 1:x=1 1:x?1 1:x=2 1:x?2", null, TestName = "Jepsen's sequence")]
    public void Causal_histories_get_the_expected_verdict_and_finding(string history, string? violation)
    {
        var table = new CallTable(HistoryNeeds.OnlyProcess);
        foreach (var operation in Events(history))
            table.Add(operation);
        var observations = new Checker.Consistency.Invariants.Observations();
        new Checker.Consistency.Invariants.CausalRegisters().Judge(table, observations, CancellationToken.None);
        var result = observations.ToResult("causal", table.Count);
        Assert.That((result.Verdict, result.Findings.FirstOrDefault()?.Kind), Is.EqualTo((violation is null ? Verdict.Valid : Verdict.Invalid, violation)));
    }

    /// <summary>Small histories of few values, where every order that a process could have seen is tried.</summary>
    [Test]
    public void Stores_that_deliver_writes_in_causal_order_are_valid_and_others_are_found()
    {
        var found = 0;
        for (var seed = 0; seed < Thoroughness.Of(20_000); seed++)
        {
            var isCausal = seed % 2 == 0;
            var history = new CausalStore(new Random(seed), isCausal).Make();
            var table = new CallTable(HistoryNeeds.OnlyProcess);
            foreach (var operation in history)
                table.Add(operation);
            var observations = new Checker.Consistency.Invariants.Observations();
            new Checker.Consistency.Invariants.CausalRegisters().Judge(table, observations, CancellationToken.None);
            var verdict = observations.ToResult("causal", table.Count).Verdict;
            if (isCausal)
                Assert.That(verdict, Is.Not.EqualTo(Verdict.Invalid), $"seed {seed}:\n{string.Join('\n', history)}");
            found += verdict == Verdict.Invalid ? 1 : 0;
        }

        Assert.That(found, Is.GreaterThan(Thoroughness.Of(20_000) / 200), "a store that delivers in any order should be caught now and then");
    }

    [TestCase("read 7", "garbage-read #1: #1 (read 7 by process 0) saw a value that was never written.")]
    [TestCase("0:write 1; 0:read", "causality-violation #1 #3: #3 (read nil by process 0) saw no value, although it causally follows #1 (write 1 by process 0).")]
    [TestCase(
        "0:write 1; 0:write 2; 0:read 1",
        "causality-violation #1 #3 #5: #5 (read 1 by process 0) saw an overwritten value: it causally follows #3 (write 2 by process 0), which replaced that value.")]
    [TestCase("0:read 1; 0:write 1", "causal-cycle #1 #3: causal cycle: #1 (read 1 by process 0) saw the value of #3 (write 1 by process 0), a write that causally depends on that read.")]
    [TestCase("write 1; write 1", "written-twice: #3 (write 1 by process 1) writes a value that was written before, so reads cannot be traced to one write.")]
    [TestCase("fly 1", "not-in-model: #1 (fly 1 by process 0) is neither a read nor a write.")]
    public void Causal_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("causal", history), Is.EqualTo(expected));

    [TestCase("write! 1; read 1", "garbage-read #3")]
    [TestCase("0:write 1; 0:read 7", "garbage-read #3")]
    [TestCase("write/x 1; write/y 1; read/y 1; read?/y; read-init/x 0", "")]
    [TestCase("0:write 1; 1:read 1; 1:write 2; 1:read", "causality-violation #1 #7")]
    [TestCase("0:read 2; 0:read 1; 1:write 1; 1:write 2", "causality-violation #3 #5 #7")]
    [TestCase("0:write 1; 1:read 1; 1:write 2; 1:read 1", "causality-violation #1 #5 #7")]
    public void A_wrong_read_is_found_once(string history, string expected) => Assert.That(CallScript.Found("causal", history), Is.EqualTo(expected));

    [TestCase("write 1; read 1; read?", "operations 3, reads 1")]
    public void Completed_reads_are_counted(string history, string expected) => Assert.That(CallScript.Counted("causal", history), Is.EqualTo(expected));

    [Test]
    public void Too_many_vector_clocks_give_a_memory_limit_finding()
    {
        var (table, read) = (new CallTable(), CallScript.Calls("read")[0]);
        for (var process = 0; process <= 1 << 14; process++)
            table.Add(read with { Process = process });
        var observations = new Checker.Consistency.Invariants.Observations();
        new Checker.Consistency.Invariants.CausalRegisters().Judge(table, observations, CancellationToken.None);
        var doubt = observations.ToResult("causal", table.Count).Findings.Single();

        Assert.That(
            $"{doubt.Kind}: {doubt.Message}",
            Does.Contain("memory-limit:").And.Contain("16385 operations").And.Contain("16385 processes"));
    }

    private static IEnumerable<Operation> Events(string history)
    {
        var index = 0;
        foreach (var word in history.Split(' '))
        {
            var isWrite = word.Contains('=', StringComparison.Ordinal);
            var parts = word.Split(':', '=', '?');
            var value = OperationValue.Parse(parts[2]);
            foreach (var type in new[] { OperationType.Invoke, OperationType.Ok })
            {
                yield return new Operation
                {
                    Index = index,
                    Time = index++,
                    Process = int.Parse(parts[0]),
                    Type = type,
                    Function = isWrite ? "write" : "read",
                    Key = parts[1],
                    Value = isWrite || type == OperationType.Ok ? value : OperationValue.Nil,
                };
            }
        }
    }
}
