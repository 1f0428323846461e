using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>An exit that the suite did not request, or a refused start.</summary>
internal sealed record NodeStop(RunEvent Event, int? ExitCode, NodeError Error, NodeStopKind Kind)
{
    public string? Node => Event.Nodes.FirstOrDefault();

    public bool IsRefusal => Event.Kind == RunEventKind.NodeStart;
}
