using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <summary>
/// Registers all members under a new storage key before the rotation. Runs once per key, because registering epoch 0
/// after a node's own registration would halt every replica.
/// </summary>
internal sealed class RegisterBeforeRotation() : WorkaroundHooks(Workaround.RegisterBeforeRotation)
{
    private readonly AsyncLock _turn = new();
    private readonly HashSet<uint> _done = [];

    /// <summary>
    /// Forbids restarts after a storage key rotation until every node has applied its writer registration. A starting
    /// node looks for that registration in its local store.
    /// </summary>
    public override AvoidedFault Fallback => new(AvoidedFault.Restarts)
    {
        From = RolloutAction.RotateStorage,
        Until = RolloutAction.RotateStorage,
        Registered = true,
        Entries = 1,
    };

    /// <summary>
    /// Rejects faults in which a node rotates keys itself, since writers cannot be registered in advance.
    /// </summary>
    public override bool Allows(Fault fault) => !fault.Has(FaultTraits.RotatesKeys);

    public override async Task BeforeStorageKeyAsync(uint key, INode leader, TimeSpan timeout, CancellationToken stop)
    {
        using var turn = await _turn.TakeAsync(stop);
        if (_done.Contains(key))
            return;
        await RegisterAsync(key, leader, timeout, stop);
        _done.Add(key);
    }

    private async Task RegisterAsync(uint key, INode leader, TimeSpan timeout, CancellationToken stop)
    {
        var (control, used) = (Run.Control, Used with { Keys = [key] });
        var term = (await control.GetPositionAsync(leader, timeout, stop)).Term;
        try
        {
            foreach (var member in await control.GetMembersAsync(leader, timeout, stop))
                await control.RegisterWriterAsync(leader, key, member.Id, timeout, stop);

            // A start replays the entries after the last client write, and these must not be among them.
            var isWritten = await control.TryWriteAsync(leader, 1, timeout, stop);
            Record(isWritten ? used : used with { Failure = "no write was acknowledged after the registrations" });
        }
        catch (GrpcException failure)
        {
            var error = $"{failure.Status}: {failure.Message}";
            var isRefused = Registrations.IsRefusal(failure)
                && await control.FindPositionAsync(leader, timeout, stop) is { Leads: true } now && now.Term == term;
            Record(isRefused ? used with { Refusal = error } : used with { Failure = error });
            if (!isRefused)
                throw;
        }
        catch (OperationCanceledException)
        {
            // A run that is cut short is still audited, and its registry may have rows under this key.
            Record(used with { Failure = "it was cut short" });
            throw;
        }
    }
}
