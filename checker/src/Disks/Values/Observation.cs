namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>A client's proof that a key held a value: an acknowledged write of it, or a read that returned it.</summary>
/// <param name="Begin">Index in the history where the operation was invoked.</param>
/// <param name="End">Index in the history where it was answered.</param>
internal readonly record struct Observation(WrittenValue Value, long Begin, long End, bool IsRead);
