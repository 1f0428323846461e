using System.Text;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Parsing;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Parsing;

/// <summary>The lines that the suite writes are understood by the quick readers, or a long history takes many times as long to read.</summary>
internal sealed class OwnLineTests
{
    private static readonly Operation[] Operations =
    [
        Of(OperationType.Invoke, FunctionName.Write, 7) with { Key = "x", Node = "n1" },
        Of(OperationType.Ok, FunctionName.Write, 7) with { Key = "x", Node = "n1" },
        Of(OperationType.Invoke, FunctionName.Read, OperationValue.Nil) with { Key = "x", Node = "n2", Process = int.MaxValue },
        Of(OperationType.Info, FunctionName.Read, OperationValue.Nil) with { Key = "x", Node = "n2", Error = "no answer: timeout" },
        Of(OperationType.Fail, FunctionName.Cas, OperationValue.Of(1, 2)) with { Key = "a longer key", Error = "NOTLEADER" },
        Of(OperationType.Ok, FunctionName.Read, OperationValue.Of("a text, with [signs] {in it}")) with { Index = 999_999_999_999_999, Time = 999_999_999_999_999 },
        Of(OperationType.Ok, FunctionName.Read, OperationValue.Of(0)),
        Of(OperationType.Ok, FunctionName.Read, OperationValue.Of(ReadOnlySpan<OperationValue>.Empty)),
        Of(OperationType.Ok, FunctionName.Read, OperationValue.Of(1, 2, 3, 4, 5)),
        Of(OperationType.Ok, FunctionName.Read, OperationValue.Of(1, 2, 3, 4, 5, 6)),
        Of(
            OperationType.Ok,
            FunctionName.Txn,
            OperationValue.Of(
                OperationValue.Of(OperationValue.Of("r"), OperationValue.Of("x"), OperationValue.Of(1, 2)),
                OperationValue.Of(OperationValue.Of("append"), 5, OperationValue.Nil))),
        Of(OperationType.Ok, "scan", OperationValue.Of(OperationValue.Of("a"), OperationValue.Nil, OperationValue.Of("b"))),
    ];

    [Test]
    public void Lines_written_by_the_suite_are_scanned_as_operations([Range(0, 11)] int number)
    {
        var fields = default(OperationFields);
        var operation = Operations[number];

        Assert.That(new OperationScanner(new Utf8Names()).TryScan(Line(operation), ref fields), Is.True);
        Assert.That(
            new Operation
            {
                Index = fields.Index!.Value,
                Time = fields.Time!.Value,
                Process = fields.Process!.Value,
                Type = fields.Type!.Value,
                Function = fields.Function!,
                Key = fields.Key,
                Value = fields.Value,
                Error = fields.Error,
                Node = fields.Node,
            },
            Is.EqualTo(operation));
    }

    [Test]
    public void Lines_written_by_the_suite_are_scanned_as_events()
    {
        var names = new CallNames();
        var scanner = new CallScanner(names);
        foreach (var operation in Operations)
        {
            var found = default(CallEvent);
            Assert.That(scanner.TryScan(Line(operation), ref found), Is.True, operation.ToString());
            Assert.That(found, Is.EqualTo(CallEvent.Of(operation, names)), operation.ToString());
        }
    }

    /// <summary>What the quick readers do not know is left to the general one, which says what is wrong.</summary>
    [TestCase("""{ "index":1}""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":1}x""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":1""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":[1""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":[1,]}""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"re\u0061d","value":1}""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":1.5}""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":-1}""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":01}""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":9999999999999999999}""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","value":{}}""")]
    [TestCase("""{"index":1,"time":2,"process":0,"type":"ok","f":"read","other":1}""")]
    [TestCase("""[1]""")]
    [TestCase("")]
    public void The_fast_scanners_decline_other_lines(string line)
    {
        var (fields, found) = (default(OperationFields), default(CallEvent));

        Assert.That(new OperationScanner(new Utf8Names()).TryScan(Encoding.UTF8.GetBytes(line), ref fields), Is.False);
        Assert.That(new CallScanner(new CallNames()).TryScan(Encoding.UTF8.GetBytes(line), ref found), Is.False);
    }

    private static Operation Of(OperationType type, string function, OperationValue value) => new() { Index = 12, Time = 3_456_789, Process = 4, Type = type, Function = function, Value = value };

    private static byte[] Line(Operation operation)
    {
        var stream = new MemoryStream();
        new HistoryWriter(stream).Append(operation);
        return stream.ToArray()[..^1];
    }
}
