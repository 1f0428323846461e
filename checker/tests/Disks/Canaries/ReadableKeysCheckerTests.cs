using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class ReadableKeysCheckerTests
{
    private const string Early = "CNRYq7Lw0sXbT4mZ9cKdV2hJ";
    private const string Member = "CNRYa81GfPzR5nWy3uEoB6tS";
    private const string Field = "CNRYm4Hx9DvQ1kCj7YrN0pLe";

    [Test]
    public void Only_markers_written_after_the_cutover_are_counted()
    {
        var result = Check(cutover: 15, inScope: false);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(result.Looked["members written"], Is.EqualTo(1));
        Assert.That(result.Looked[CanaryScanChecker.FoundName("members", Place.Store)], Is.EqualTo(1));
        Assert.That(result.Looked[CanaryScanChecker.FoundName("fields", Place.Store)], Is.Zero);
    }

    [Test]
    public void With_keys_in_scope_each_readable_kind_is_a_violation()
    {
        var result = Check(cutover: 15, inScope: true);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(
            result.Findings.Select(finding => finding.Message),
            Has.One.Items.And.All.StartsWith("members are in cleartext"));
    }

    [Test]
    public void Without_a_marker_after_the_cutover_it_is_inconclusive() =>
        Assert.That(Check(cutover: 100, inScope: true).Verdict, Is.EqualTo(Verdict.Unknown));

    [TestCase(1, Verdict.Valid)]
    [TestCase(0, Verdict.Unknown)]
    public void Hidden_keys_count_only_if_a_marker_from_before_the_cutover_is_found(int stored, Verdict verdict) =>
        Assert.That(Check(cutover: 15, inScope: true, stored).Verdict, Is.EqualTo(verdict));

    /// <summary>Markers are written at the times 10, 20 and 30. Row keys hold the earliest ones.</summary>
    private static CheckResult Check(long cutover, bool inScope, int stored = 2)
    {
        (string Part, string Marker)[] writes = [("members", Early), ("members", Member), ("fields", Field)];
        var history = writes
            .SelectMany(_ => new[] { OperationType.Invoke, OperationType.Ok }, (write, type) => (write, type))
            .Select((line, index) => new Operation
            {
                Index = index,
                Time = 10 + (5 * index),
                Process = 0,
                Type = line.type,
                Function = "write",
                Key = "n0",
                Value = OperationValue.Of(OperationValue.Of(line.write.Part), OperationValue.Of(line.write.Marker)),
            });
        var rows = writes.Take(stored).Select(write => write.Marker).Append("other")
            .Select(member => Sealer.Clear($"!st|mem|n0|{member}", Sketch.Version(1), [1]));
        var run = new RunRecord
        {
            History = new History([.. history]),
            Timeline = [new RunEvent(cutover, RunEventKind.Phase, Phase.Phase1, [], null)],
            Disks = [new Disk("n1").With("data/n1/fsm.db/000004.log", Sketch.StoreLog(4, 1, [.. rows])).Image],
            KeysAreInScope = inScope,
        };
        return new ReadableKeysChecker().Check(run, default);
    }
}
