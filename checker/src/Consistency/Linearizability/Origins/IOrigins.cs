using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;

/// <summary>Tracks the values that calls may have written, to detect reads of impossible values.</summary>
internal interface IOrigins
{
    /// <summary>Records the values that a call may have written.</summary>
    void Add(in Call call);

    /// <summary>Checks whether every value that a completed call saw is initial or could have been written.</summary>
    bool CanExplain(in Call call);

    /// <summary>Returns the lower bound if a call saw a counter value below it; otherwise null.</summary>
    long? FindShortfall(in Call call) => null;
}
