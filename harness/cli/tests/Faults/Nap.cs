using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Cli.Tests.Faults;

/// <summary>The least that a fault needs: a description and two actions.</summary>
internal sealed record Nap : Fault
{
    internal override FaultDescription Description => new()
    {
        Name = "nap",
        Group = FaultGroup.Process,
        Summary = "A node sleeps for a moment.",
        Traits = FaultTraits.Pauses,
    };

    public override async Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        await scene.Node(Nodes[0]).PauseAsync(cancellationToken);
        return null;
    }

    public override async Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken)
    {
        await scene.Node(Nodes[0]).ResumeAsync(cancellationToken);
        return "woke up";
    }
}
