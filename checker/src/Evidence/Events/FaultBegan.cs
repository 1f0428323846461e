using Elastickv.Jepsen.Checker.Formats.DataFolders;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A fault was injected (<see cref="RunEventKind.FaultBegin"/>).</summary>
/// <param name="Step">The id of the plan's step.</param>
[EventType("fault-began")]
internal sealed record FaultBegan(string Step) : EventData
{
    /// <summary>What the fault does. Null in old timelines.</summary>
    public FaultActions? Actions { get; init; }

    /// <summary>The part of the disk to which writes fail. Null if writes fail everywhere or nowhere.</summary>
    public Place? FailingPlace { get; init; }

    public override string Describe() => Step;
}
