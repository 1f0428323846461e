using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Workarounds;

/// <summary>
/// <see cref="Workaround.RegisterBeforeRotation"/>. It happens once, before the first call of the rotation is handed
/// out: epoch 0 after a node's own registration would halt every replica.
/// </summary>
internal sealed class EarlyRegistration(
    IRolloutCall rotation, IClusterControl control, WorkaroundLog log, WorkaroundUsed used) : IRolloutCall
{
    private readonly Turn _turn = new();
    private bool _isDone;

    public string Action => rotation.Action;

    public uint? StorageKey => rotation.StorageKey;

    /// <summary>Adds the registration to a storage rotation, if the plan asks for it.</summary>
    public static IRolloutCall AddTo(IRolloutCall call, IClusterControl control, WorkaroundLog log) =>
        call.Action == RolloutAction.RotateStorage && log.Find(Workaround.RegisterBeforeRotation) is { } asked
            ? new EarlyRegistration(call, control, log, asked with { Keys = [call.StorageKey!.Value] })
            : call;

    public bool HasTakenEffect(SidecarStateReport? state) => rotation.HasTakenEffect(state);

    public async Task<PreparedCall> PrepareAsync(
        INode leader, SidecarStateReport? state, TimeSpan limit, CancellationToken cancellationToken)
    {
        using (await _turn.TakeAsync(cancellationToken))
        {
            if (!_isDone && state is { ActiveStorageId: not 0 } && !state.WrappedDeksById.ContainsKey(used.Keys[0]))
            {
                await RegisterAsync(leader, limit, cancellationToken);
                _isDone = true;
            }
        }

        return await rotation.PrepareAsync(leader, state, limit, cancellationToken);
    }

    private async Task RegisterAsync(INode leader, TimeSpan limit, CancellationToken cancellationToken)
    {
        var term = (await control.GetPositionAsync(leader, limit, cancellationToken)).Term;
        try
        {
            foreach (var member in await control.GetMembersAsync(leader, limit, cancellationToken))
                await control.RegisterWriterAsync(leader, used.Keys[0], member.Id, limit, cancellationToken);

            // A start replays the entries after the last client write, and these must not be among them.
            var isWritten = await control.TryWriteAsync(leader, 1, limit, cancellationToken);
            log.Record(isWritten ? used : used with { Failure = "no write was acknowledged after the registrations" });
        }
        catch (GrpcException failure)
        {
            log.Record(used with { Failure = $"{failure.Status}: {failure.Message}" });

            // A steady leader that refuses takes no rows for unknown keys. Anything else is tried again.
            var now = await control.GetPositionAsync(leader, limit, cancellationToken);
            var isRefusal = failure.Status
                is GrpcStatus.FailedPrecondition or GrpcStatus.InvalidArgument or GrpcStatus.Unimplemented;
            if (!isRefusal || !now.Leads || now.Term != term)
                throw;
        }
    }
}
