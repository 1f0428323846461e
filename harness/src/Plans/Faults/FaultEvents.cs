using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Describes a fault's effects in a timeline event, so that checkers need not recognize its name.</summary>
internal static class FaultEvents
{
    public static FaultBegan Began(string step, Fault fault)
    {
        var cuts = fault is { Group: FaultGroup.Network, DisablesNodes: true };
        var callsAdmin = fault.Group == FaultGroup.Admin || fault.Has(FaultTraits.CallsAdmin);
        var actions = If(fault.TransfersLeadership, FaultActions.TransfersLeadership)
            | If(callsAdmin, FaultActions.CallsAdmin)
            | If(fault.Has(FaultTraits.FailsWrites), FaultActions.FailsWrites);
        var onlyRemoves = actions == FaultActions.None && !fault.Has(FaultTraits.CutsSomeLinks)
            && fault is { DisablesNodes: true, WipesNodes: false, RunsAlone: false };
        return new FaultBegan(step)
        {
            FailingPlace = fault.Description.FailingPlace,
            Actions = actions
                | If(fault.StopsNodes && !fault.RestartsNodes, FaultActions.Pauses)
                | If(fault.Has(FaultTraits.StallsDisks), FaultActions.StallsDisks)
                | If(cuts && !fault.ForcesSnapshot && !fault.RunsAlone, FaultActions.Partitions)
                | If(fault.DisablesNodes, FaultActions.Disconnects)
                | If(onlyRemoves || fault.ExpectsService, FaultActions.SparesOthers),
        };
    }

    private static FaultActions If(bool holds, FaultActions action) => holds ? action : FaultActions.None;
}
