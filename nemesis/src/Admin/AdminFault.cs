using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Nemesis.Admin;

/// <summary>
/// Base class for faults that misuse a rollout admin call and record the response. The cluster must keep working, and
/// nothing needs healing.
/// </summary>
internal abstract record AdminFault : Fault
{
    /// <summary>The timeout of an admin call, before scaling.</summary>
    protected static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    /// <summary>The <see cref="RolloutAction"/> whose admin call is misused; null for the next rollout step.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Action
    {
        get;
        init => field = value is null || RolloutAction.InOrder.Contains(value)
            ? value
            : throw new PlanException(
                $"unknown rollout step {value}; use one of {string.Join(", ", RolloutAction.InOrder)}.");
    }

    public override Episode PlanEpisode(Chance chance) => Episode.Of(this with { Targets = [FaultTarget.Leader] }, TimeSpan.Zero);

    public sealed override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        var leader = scene.Node(Nodes[0]);
        try
        {
            var call = await scene.Rollout.PrepareAsync(Action, leader, Timeout(scene), cancellationToken);
            return $"{call.Detail}: {await MisuseAsync(scene, leader, call, cancellationToken)}";
        }
        catch (GrpcException exception)
        {
            return $"cannot prepare the call: {leader.Id} returned {exception.Status}: {exception.Message}";
        }
    }

    public sealed override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    /// <summary>
    /// Sends the prepared call in this fault's improper way, and returns a description of the outcome.
    /// </summary>
    protected abstract Task<string> MisuseAsync(FaultScene scene, INode leader, PreparedCall call, CancellationToken cancellationToken);

    /// <summary>Sends an admin call once and returns "ok" or the gRPC error text.</summary>
    protected static async Task<string> SendAsync(PreparedCall call, INode node, TimeSpan limit, CancellationToken cancellationToken)
    {
        try
        {
            await call.Send(node, limit, cancellationToken);
            return "ok";
        }
        catch (GrpcException exception)
        {
            return $"{exception.Status}: {exception.Message}";
        }
    }

    private protected static TimeSpan Timeout(FaultScene scene) => scene.Profile.ScaleTimeout(Limit);
}
