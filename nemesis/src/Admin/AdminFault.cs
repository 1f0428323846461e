using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Nemesis.Admin;

/// <summary>A call of the rollout's steps, made as nobody should. Whatever is answered, the cluster must go on; what it said is put on record. There is nothing to undo.</summary>
public abstract record AdminFault : Fault
{
    /// <summary>How long a call may take that is not cut short.</summary>
    protected static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    public override string Group => "admin";

    public override bool NeedsEncryption => true;

    public override bool MayTakeStep => true;

    /// <summary>The step whose call it is, one of <see cref="RolloutAction"/>; null for the one that comes next.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Action
    {
        get;
        init => field = value is null || RolloutAction.InOrder.Contains(value)
            ? value
            : throw new PlanException(
                $"unknown rollout step {value}; use one of {string.Join(", ", RolloutAction.InOrder)}.");
    }

    public override bool IsSporadic => true;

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

    /// <summary>Sends the call. Returns what came of it.</summary>
    protected abstract Task<string> MisuseAsync(FaultScene scene, INode leader, PreparedCall call, CancellationToken cancellationToken);

    /// <summary>Sends a call once and says how it was answered.</summary>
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
