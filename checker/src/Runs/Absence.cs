namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>A time in which a node was down or cut off, in nanoseconds since the start of the run.</summary>
/// <param name="End">When it came back, or <see cref="long.MaxValue"/>.</param>
/// <param name="Rejoined">When it answered again, or its peers had had the time to reconnect.</param>
internal sealed record Absence(string Node, long Begin, long End, long Rejoined);
