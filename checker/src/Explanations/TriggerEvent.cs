using System.Text.Json.Serialization;

namespace Elastickv.Jepsen.Checker.Explanations;

[JsonConverter(typeof(KebabCaseEnum<TriggerEvent>))]
internal enum TriggerEvent
{
    /// <summary>A fault, from its injection to its healing, on the nodes that it was aimed at.</summary>
    Fault,

    /// <summary>A rollout step, from its first call to its end.</summary>
    Step,

    /// <summary>A call of a rollout step that failed, on the node that got it.</summary>
    FailedStep,

    /// <summary>A node restart, successful or not. The event's name gives the reason for the restart.</summary>
    Start,

    /// <summary>A node installed a snapshot from its leader.</summary>
    Snapshot,

    /// <summary>A client's request, on the node that got it. Its name is the command.</summary>
    Request,

    /// <summary>A line of a node's log.</summary>
    Log,

    /// <summary>
    /// A node became leader. With several Raft groups, its name is the group, such as <c>group-2</c>.
    /// </summary>
    Elected,

    /// <summary>An instrumented node killed itself at a crash point, named <c>FILE:FUNCTION:LABEL</c>.</summary>
    Point,

    /// <summary>Different nodes led the Raft groups, whether by a fault or by elections.</summary>
    LeadersApart,

    /// <summary>A node accepted an admin call that it should have refused. Its name says what was wrong.</summary>
    AcceptedCall,
}
