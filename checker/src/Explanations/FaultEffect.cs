using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The kinds of fault effect by which a known issue's trigger can select faults.</summary>
[JsonConverter(typeof(KebabCaseEnum<FaultEffect>))]
internal enum FaultEffect
{
    Freezes = FaultActions.Pauses | FaultActions.StallsDisks,
    Partitions = FaultActions.Partitions,
    TransfersLeadership = FaultActions.TransfersLeadership,
    CallsAdmin = FaultActions.CallsAdmin,
    FailsWrites = FaultActions.FailsWrites,
    Disconnects = FaultActions.Disconnects,
}
