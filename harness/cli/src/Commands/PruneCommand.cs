using System.CommandLine;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Pruning;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands;

/// <summary><c>prune</c>: removes old runs from a store.</summary>
internal static class PruneCommand
{
    private const string Summary = "Remove old runs from the store, by age, count or size. Invalid runs, the latest run, runs in progress, "
        + "runs of unfinished campaigns and the archive are kept. A run with only accepted known issues is not invalid.";

    public static Command Create()
    {
        var options = new PruneOptions();
        var command = new Command("prune", Summary);
        foreach (var option in options.All)
            command.Add(option);
        command.SetAction((parsed, stop) => Task.FromResult(
            Prune(options.Read(parsed), options.ReadStore(parsed), parsed.InvocationConfiguration.Output, stop)));
        return command;
    }

    private static int Prune(PrunePolicy policy, string store, TextWriter output, CancellationToken stop)
    {
        var verb = policy.IsDryRun ? "would remove" : "removed";
        var decisions = new List<PruneDecision>();
        foreach (var decision in new StorePruner(store, policy, DateTimeOffset.UtcNow).Prune(stop))
        {
            decisions.Add(decision);
            if (decision.IsRemoved)
                output.WriteLine(
                    PrintableText.Of($"{verb} {decision.Run.Label} ({FolderSize.Format(decision.Bytes)})"));
            else if (decision.Spared is { } reason)
                output.WriteLine(PrintableText.Of($"kept {decision.Run.Label}: {reason}"));
        }

        var (removed, kept) = (decisions.FindAll(decision => decision.IsRemoved), decisions.FindAll(decision => !decision.IsRemoved));
        var excess = kept.Sum(decision => decision.Bytes) > policy.MaxBytes ? ", which is still more than --max-size" : "";
        output.WriteLine($"{verb} {Describe(removed)}; kept {Describe(kept)}{excess}");
        return ExitCode.Valid;
    }

    private static string Describe(List<PruneDecision> runs) =>
        $"{runs.Count} run{(runs.Count == 1 ? "" : "s")} ({FolderSize.Format(runs.Sum(run => run.Bytes))})";
}
