using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>Validates fault parameters that take one of a fixed set of names.</summary>
internal static class Variant
{
    /// <exception cref="PlanException">The name is unknown.</exception>
    public static string Check(string value, ImmutableArray<string> known) =>
        known.Contains(value)
            ? value
            : throw new PlanException($"unknown variant \"{value}\"; use one of \"{string.Join("\", \"", known)}\".");
}
