using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>Thrown when individually valid operations do not form a valid history.</summary>
public sealed class MalformedHistoryException(long index, string reason) : FormatException(MalformedInputException.OneLine($"operation {index}: {reason}"))
{
    /// <summary>The index of the operation at which the problem was detected.</summary>
    public long Index => index;

    /// <summary>What to change in the history; null if its order may be at fault.</summary>
    internal string? Remedy { get; init; }
}
