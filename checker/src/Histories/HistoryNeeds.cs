namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// The ordering information that a check requires of a history. Without <c>Time</c>, invocations may be missing.
/// Without <c>Process</c>, process ids may be missing if events can still be paired.
/// </summary>
/// <param name="Time">Whether real-time order is required.</param>
/// <param name="Process">Whether process ids are required.</param>
internal readonly record struct HistoryNeeds(bool Time, bool Process)
{
    /// <summary>Requires real-time order but no process ids, as most models do.</summary>
    public static HistoryNeeds OnlyTime => new(Time: true, Process: false);

    public static HistoryNeeds OnlyProcess => new(Time: false, Process: true);

    public static HistoryNeeds All => new(Time: true, Process: true);

    public static HistoryNeeds None => default;
}
