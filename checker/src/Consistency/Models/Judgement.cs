namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>The result of checking a recorded history, with its event count and timings.</summary>
/// <param name="Events">The number of client events read.</param>
public sealed record Judgement(CheckReport Report, long Events, TimeSpan ParseTime, TimeSpan CheckTime);
