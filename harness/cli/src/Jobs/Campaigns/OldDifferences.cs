using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Reproductions;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Tries the failures of a nightly's lives and requests on the last good build.</summary>
internal sealed class OldDifferences(CampaignOrder order, BaseBuild lastGood, WorkQueue queue)
{
    /// <summary>Marks those that fail there in the same way. A grave one fails whatever its age.</summary>
    /// <param name="send">Returns how a file fails, on the last good build if given true; null if it does not.</param>
    public static async Task<TwinReport> MarkAsync(TwinReport report, Func<string, bool, Task<string?>> send)
    {
        return report with { Differences = [.. await Task.WhenAll(report.Differences.Select(TryAsync))] };

        async Task<TwinDifference> TryAsync(TwinDifference one) => one with
        {
            IsOld = one is { Severity: not Severity.Grave, Returns: null, ReproductionFile: { } file }
                && (one.IsOld || report.Fails(one))
                && await send(file, true) is { } failure
                && failure == await send(file, false),
        };
    }

    public Task<TwinReport> MarkAsync(TwinReport report, CancellationToken stop) =>
        MarkAsync(report, (file, isOld) => SendAsync(file, isOld, stop));

    private async Task<string?> SendAsync(string path, bool isOld, CancellationToken stop)
    {
        var request = order.Subjects[0].CreateTrialRequest(order.Store);
        request = isOld ? lastGood.Repeat(request) : request;
        var settings = order.Subjects[0].Setup.ApplyTo(ScenarioSetup.Usual);
        settings = settings with { Defect = request.Plan.Settings.Defect };
        try
        {
            var file = RequestFile.Parse(await File.ReadAllTextAsync(path, stop), path);
            using var admission = await queue.EnterAsync(
                new(WorkKind.Replay, MachineCheck.UsualNodes, Cores: 0.2), stop);
            using var trial = ActiveTrial.BeginTest($"the replay of {Path.GetFileName(path)}");
            await using var cluster = new RequestCluster(request.Subject, settings);
            var result = await new RequestTrial(file, cluster) { Open = order.KnownIssues.Issues }.RunAsync(stop);
            var exit = await cluster.Open(file).FindExitAsync(waits: false, stop);
            return result.ShowsBug ? result.Life?.Violation ?? exit?.Signature ?? result.WrongReply : null;
        }
        catch (Exception failure) when (failure
            is ClusterException or NodeFlagsException or PlanException or DeadlineException
            or OperationCanceledException or IOException or BadInputException or MalformedInputException)
        {
            // A build that has not answered excuses nothing.
            return null;
        }
    }
}
