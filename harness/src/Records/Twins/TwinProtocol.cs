using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>The differential test's statistics for one protocol.</summary>
/// <param name="Equal">How many replies were equal.</param>
/// <param name="ReadBack">How often both sides returned a marked value that had been written before.</param>
/// <param name="Operations">How many different commands or operations were sent.</param>
/// <param name="AlwaysRefused">Those that neither side ever carried out, so that only errors were compared.</param>
internal sealed record TwinProtocol(
    string Name, int Equal, int ReadBack, int Operations, ImmutableArray<string> AlwaysRefused)
{
    public string Describe() => $"{Name}: {Equal} equal replies to {Operations} operations"
        + (AlwaysRefused.IsEmpty ? "" : $"; both always refused {string.Join(", ", AlwaysRefused)}");
}
