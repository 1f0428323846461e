using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Cli.Tests.Terminal;

internal sealed class ProgressLogTests
{
    [Test]
    public void A_line_is_printed_for_a_new_phase_a_new_kind_of_fault_and_after_a_long_silence()
    {
        var first = new RunSnapshot(TimeSpan.Zero, RunStage.Running, "", [], new OperationCounts(0, 0, 0));
        var log = new ProgressLog(first);

        var printed = Enumerable.Range(1, 40).Where(second => log.Next(first with
        {
            Elapsed = TimeSpan.FromSeconds(second),
            Phase = second < 10 ? "phase0" : "phase1",
            Faults = second % 4 == 0 ? [$"kill n{second}"] : [],
        }) is not null).ToList();

        Assert.That(printed, Is.EqualTo([1, 4, 10, 25, 40]));
    }
}
