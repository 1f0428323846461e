using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Takes a <see cref="Measurement"/> on a cluster whose rollout is complete.</summary>
internal static class Measurements
{
    public static Task<Measurement> TakeAsync(MeasurementKind kind, ScriptedCluster cluster, CancellationToken stop) =>
        kind == MeasurementKind.RowSizes
            ? RowSizeProbe.MeasureAsync(cluster, stop)
            : RotationCallProbe.MeasureAsync(cluster, stop);

    /// <summary>Takes the row <c>MEASURE</c> of a request file.</summary>
    public static async Task ReplyAsync(MeasurementKind kind, StepContext step)
    {
        var found = await TakeAsync(kind, step.Scripted, step.Stop);
        step.Reply = found.Unsupported is { } reason
            ? ReflectiveClient.FormatError("NotSent", reason)
            : new JsonObject { ["low"] = found.Low, ["high"] = found.High, ["excess"] = found.Excess };
    }
}
