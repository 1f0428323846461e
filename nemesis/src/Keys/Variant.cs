using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>The parameter of a fault that has one of several names.</summary>
internal static class Variant
{
    /// <summary>The value itself.</summary>
    /// <exception cref="PlanException">It is none of them.</exception>
    public static string Check(string value, ImmutableArray<string> known) =>
        known.Contains(value)
            ? value
            : throw new PlanException($"unknown variant \"{value}\"; use one of \"{string.Join("\", \"", known)}\".");
}
