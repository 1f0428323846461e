using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ProvenFailuresTests : IDisposable
{
    private static readonly TwinDifference Exit = new("lives: it stops: a", [], "violations", "", "")
    {
        Requests = ["0. start", "1. write", "2. kill"],
        IsOfLife = true,
        Direction = Direction.Broken,
        Subject = "stops",
        Wrong = "it breaks an invariant",
        Reproduction = "START lone",
    };

    private readonly TestFolder _folder = new();
    private readonly StringWriter _output = new();
    private readonly ProvenFailures _proven;

    public ProvenFailuresTests()
    {
        var node = new RunSubject(RunSubject.ProcessDriver, "/bin/true");
        _proven = new(new(node, node, Overrides.None) { Tables = [], Duration = default }, _folder.Path, _output);
    }

    public void Dispose()
    {
        _folder.Dispose();
        _output.Dispose();
    }

    [Test]
    public void A_failure_is_printed_in_full_and_stored_as_part_of_an_unfinished_comparison()
    {
        _proven.Add(Exit);

        var stored = TwinReport.Read(_folder.Path)!;
        Assert.That($"{_output}", Does.Match("(?s)^FAILED it stops.*1. write.*replay: .*twins-repro-"));
        Assert.That(stored.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(stored.Doubts.Single(), Is.EqualTo("its lives were interrupted"));
    }

    [Test]
    public void The_shrunk_failure_replaces_the_first_and_is_printed_once()
    {
        var shrunk = Exit with { Cause = "lives: it stops: b", Requests = ["0. start", "1. kill"] };

        _proven.Add(Exit with { IsProvisional = true });
        _proven.Add(shrunk);
        _proven.Add(shrunk);
        _proven.Add(Exit with { Cause = "lives: it stops: c" });

        Assert.That(
            $"{_output}".Split('\n').Where(line => line.StartsWith("FAILED", StringComparison.Ordinal)),
            Is.EqualTo([$"FAILED {Exit.Title}", $"FAILED, shrunk: {shrunk.Title}", "FAILED it stops: c"]));
        Assert.That(TwinReport.Read(_folder.Path)!.Differences.Select(one => one.Cause[^1]), Is.EqualTo("bc"));
    }
}
