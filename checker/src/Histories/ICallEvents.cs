namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Takes a history event by event.</summary>
internal interface ICallEvents
{
    /// <summary>What the numbers of events stand for.</summary>
    CallNames Names { get; }

    int EventCount { get; }

    /// <summary>False if no event has a value, although some need one.</summary>
    bool HasValues { get; }

    void Add(Operation operation);

    /// <summary>The same for an event whose names are already known by number.</summary>
    void Add(in CallEvent found);
}
