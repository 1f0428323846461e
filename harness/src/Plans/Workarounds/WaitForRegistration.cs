using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

/// <inheritdoc cref="Workaround.WaitForRegistration"/>
internal sealed class WaitForRegistration() : WorkaroundHooks(Workaround.WaitForRegistration)
{
    private const string Awaited = "every node to register";

    public override async Task<bool> BeforeStepAsync(string action, NodeReadiness nodes, CancellationToken stop)
    {
        if (action == RolloutAction.RotateRaft)
        {
            using var wait = Run.BeginWait(Awaited);
            RecordWait(action, Awaited, await nodes.WaitAsync(nodes.FindUnregisteredAsync, stop));
        }

        return true;
    }
}
