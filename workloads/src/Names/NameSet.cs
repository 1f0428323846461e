using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.Names;

/// <summary>Three names that are used side by side, as keys, fields or members.</summary>
/// <param name="Kinds">What is awkward about them, as <c>avoid.names</c> spells it; empty for tidy names.</param>
internal sealed record NameSet(ImmutableArray<string> Kinds, string A, string B, string C)
{
    public const string Prefixes = "prefixes", Empty = "empty", Separators = "separators", Unicode = "unicode";
    public const string Binary = "binary", Long = "long", Internal = "internal";

    /// <summary>How often it is drawn beside others.</summary>
    public int Weight { get; init; } = 1;
}
