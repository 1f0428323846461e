namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>A history loaded from disk, with a flag for a truncated last line.</summary>
/// <param name="TornTail">Whether a truncated last line was skipped, as after a crash of the suite.</param>
internal sealed record RecordedHistory(History History, bool TornTail);
