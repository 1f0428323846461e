using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

/// <summary>Parts in rows of which no real disk is kept, written as each node lays them out.</summary>
internal sealed class PartLedgerTests
{
    private static readonly string[] Values =
    [
        "CNRYla8s2UcCTZoyXiHpkIy2RvuG7HO3AEc6080edowEqiI",
        "CNRYpkfCztdvstu_fotg7wsYgaoSbaN1V_GFA66uftkgcb8",
        "CNRYPsG5eIfhqSzGEd7ZCvAwA5xfFoJ6lREZi1i-aE07DLE"
    ];

    [Test]
    public void A_lost_message_is_found_in_plain_JSON_and_in_base64([Values] bool isBase64, [Values] bool isLost)
    {
        var rows = Enumerable.Range(0, 3).Where(i => !isLost || i != 1).Select(i =>
            Row($"!sqs|msg|data|{i}", i, $$"""{"body":"{{(isBase64 ? Convert.ToBase64String(RawBytes.Utf8(Values[i])) : Values[i])}}"}"""));

        var found = Check(Run(CanaryType.Message, [.. rows])).Findings;

        Assert.That(
            found.Select(one => (one.Kind, one.Operations[0])),
            Is.EqualTo(isLost ? [("lost-version", 2L)] : Array.Empty<(string, long)>()));
    }

    [Test]
    public void A_value_that_two_chunks_of_an_object_share_is_not_lost()
    {
        var run = Run(
            CanaryType.ObjectPart,
            Row("!s3|blob|0", 0, Values[0]),
            Row("!s3|blob|1a", 1, Values[1][..10]),
            Row("!s3|blob|1b", 1, Values[1][10..]),
            Row("!s3|blob|2", 2, Values[2]));

        Assert.That(Check(run).Findings, Is.Empty);
    }

    [Test]
    public void The_last_object_of_one_state_is_not_found_in_the_next_state()
    {
        ForgedRow[] rows = [.. Values.Select((value, i) => Row($"!s3|blob|{i}", i, value))];
        var both = Sketch.Run(Sketch.Node("n1").WithSnapshot(150, rows), Sketch.Node("n2").WithSnapshot(110, rows[0]));

        Assert.That(Check(both with { Canaries = Run(CanaryType.ObjectPart).Canaries }).Findings, Is.Empty);
    }

    [TestCase("!stream|ent|", true)]
    [TestCase("!s3|blob|", false)]
    public void A_failed_write_may_leave_only_chunks_of_an_object(string prefix, bool isFound)
    {
        var invoke = new Operation
        {
            Index = 0,
            Time = 1,
            Process = 1,
            Type = OperationType.Invoke,
            Function = FunctionName.Write,
            Key = "m0",
            Value = OperationValue.Of(Values[0])
        };
        var run = Run(CanaryType.StreamEntry, Row(prefix + "0", 0, Values[0]));

        var found = Check(
            run with { History = new History([invoke, invoke with { Index = 1, Time = 2, Type = OperationType.Fail }]) })
            .Findings;

        Assert.That(found.Select(one => one.Kind), Is.EqualTo(isFound ? ["failed-value"] : Array.Empty<string>()));
    }

    [Test]
    public void Values_in_rows_that_no_check_decodes_are_reported_as_not_checked()
    {
        var result = Check(Run(CanaryType.Message, Row("!fs|chk|0", 0, Values[0]), Row("!st|mem|0", 1, "")));

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(result.NotTested.Select(part => part.Name), Is.SupersetOf(["part-versions", "member-versions"]));
        Assert.That(result.NotTested.Select(part => part.Reason), Has.All.EqualTo(UntestedReason.NotApplicable));
    }

    private static ForgedRow Row(string key, int write, string body) =>
        Sketch.Sealed(key, Sketch.Version(110 + (ulong)write), body: RawBytes.Utf8(body));

    private static RunRecord Run(string type, params ForgedRow[] rows) => Sketch.Run(Sketch.Node("n1").WithSnapshot(150, rows)) with
    {
        Canaries = [.. Values.Select((value, i) => new Canary(Phase.Phase1, $"m{i}", RawBytes.Utf8(value), Acked: true)
        {
            Type = type,
            Operation = 2 * i,
            Acknowledgement = (2 * i) + 1,
        })],
    };

    private static CheckResult Check(RunRecord run) => new EnvelopeChecker().Check(run, CancellationToken.None);
}
