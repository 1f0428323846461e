using System.Globalization;
using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>Formats a run's status line: time, phase, ok/fail/info rates, active faults and pending waits.</summary>
internal static class ProgressLine
{
    public static string Of(RunSnapshot before, RunSnapshot now)
    {
        var seconds = Math.Max(0.001, (now.Elapsed - before.Elapsed).TotalSeconds);
        var done = now.Counts - before.Counts;
        var faults = now.Faults.IsEmpty ? "" : $"  [{string.Join("; ", now.Faults)}]";
        var awaited = now.Awaiting.IsEmpty ? "" : $"  waiting for {string.Join("; ", now.Awaiting)}";
        var stage = now.Stage switch
        {
            RunStage.Starting => "starting",
            RunStage.Running => now.Phase,
            RunStage.Healing => "healing",
            RunStage.Probing => "checking writes",
            RunStage.FinalReads => "reading keys",
            _ => "capturing disks",
        };
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{now.Elapsed.TotalSeconds,5:0} s  {stage,-16} ok {done.Ok / seconds,5:0}/s  fail {done.Fail / seconds,4:0}/s  info {done.Info / seconds,4:0}/s{faults}{awaited}");
    }
}
