using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Scheduling;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Scripts;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>Takes every <see cref="Measurement"/> on a lone node of each build, beside the lives.</summary>
internal sealed class MeasurementSession(TwinRequest request, WorkQueue queue)
{
    /// <summary>All trials share one place in the queue, so that none of them waits behind the lives.</summary>
    public async Task<TwinReport> RunAsync(IStoredOutcomes? stored, CancellationToken stop)
    {
        using var admission = await queue.EnterAsync(new(WorkKind.Life, Nodes: 1, Cores: 0) { Rank = -1 }, stop);
        var comparison = new MeasurementComparison(
            () => TryAsync(request.Node, request.Settings),
            request.Base is null ? null : () => TryAsync(request.Base, request.BaselineSettings),
            stored);
        return await comparison.RunAsync(request.BeginReport(), request.Approved?.Lines ?? []);

        Task<ImmutableArray<Measurement>> TryAsync(RunSubject build, PlanSettings settings) =>
            new Deadline("a measurement", Deadline.StepLimit).RunAsync(end => MeasureAsync(build, settings, end), stop);
    }

    /// <summary>Creates a node with the built-in key service, or with a KEK file if it cannot use that.</summary>
    private static async Task<ICluster> CreateAsync(
        RunSubject build, PlanSettings settings, string folder, CancellationToken stop)
    {
        try
        {
            return await WithAsync(KeyServiceKind.Transit);
        }
        catch (ClusterException)
        {
            return await WithAsync(service: null);
        }

        Task<ICluster> WithAsync(KeyServiceKind? service) => PlainCluster.CreateAsync(
            build, 1, settings.Tuning with { KekService = service }, settings.Defect, $"{folder}/kek{service}", stop);
    }

    private static async Task<ImmutableArray<Measurement>> MeasureAsync(
        RunSubject build, PlanSettings settings, CancellationToken stop)
    {
        var (kinds, found) = (Enum.GetValues<MeasurementKind>(), new List<Measurement>());
        using var disk = TemporaryFolder.Create("measure");
        try
        {
            await using var cluster = await CreateAsync(build, settings, disk.Path, stop);
            var scripted = new ScriptedCluster(cluster);
            await scripted.StartAsync(build.Node, stop);
            await scripted.RollOutAsync(MeasurementComparison.Rollout, stop);
            await scripted.SettleAsync(stop);
            foreach (var kind in kinds)
                found.Add(await Measurements.TakeAsync(kind, scripted, stop));
        }
        catch (Exception error) when (error is ClusterException or GrpcException)
        {
            stop.ThrowIfCancellationRequested();
            var reason = ErrorLine.Of(error.Message);
            found.AddRange(kinds[found.Count..].Select(kind => new Measurement(kind) { Failure = reason }));
        }

        return [.. found];
    }
}
