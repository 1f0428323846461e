namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>A sink that receives a history's events in order.</summary>
internal interface ICallEvents
{
    /// <summary>The tables that map the events' integer ids to names.</summary>
    CallNames Names { get; }

    int EventCount { get; }

    /// <summary>
    /// Whether the history has values. False only if no event has one although some operations require one.
    /// </summary>
    bool HasValues { get; }

    void Add(Operation operation);

    /// <summary>Adds an event whose names are already interned.</summary>
    void Add(in CallEvent found);
}
