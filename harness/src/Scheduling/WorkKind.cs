namespace Elastickv.Jepsen.Harness.Scheduling;

/// <summary>The lines of the <see cref="WorkQueue"/>. With equal claims, the earlier line goes first.</summary>
internal enum WorkKind
{
    /// <summary>A repeat that confirms a finding, or replaces a void trial.</summary>
    Replay,

    /// <summary>A life, or the request file of a bug.</summary>
    Life,

    /// <summary>Clients' requests from the tables.</summary>
    Requests,

    /// <summary>Admin calls from the tables.</summary>
    Admin,

    Run,

    /// <summary>Work that no verdict needs. It gets one item, and the room that nothing else waits for.</summary>
    Spare,

    /// <summary>Work that needs the machine to itself, and starts only when no other work runs or waits.</summary>
    Alone,
}
