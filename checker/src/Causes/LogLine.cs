namespace Elastickv.Jepsen.Checker.Causes;

/// <param name="Offset">Where it begins in its file, in characters.</param>
/// <param name="Time">Nanoseconds since the start of the run, to the second; null before the first line that has a time.</param>
/// <param name="Text">The line.</param>
internal readonly record struct LogLine(long Offset, long? Time, string Text);
