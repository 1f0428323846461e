using System.Collections.Immutable;

namespace Elastickv.Jepsen.Workloads.Names;

/// <summary>Three names that are used side by side, as keys, fields or members.</summary>
/// <param name="Kinds">Their edge-case categories, as named in <c>avoid.names</c>; empty for ordinary names.</param>
internal sealed record NameSet(ImmutableArray<string> Kinds, string A, string B, string C)
{
    public const string Prefixes = "prefixes", Empty = "empty", Separators = "separators", Unicode = "unicode";
    public const string Binary = "binary", Long = "long", Internal = "internal";

    public int Weight { get; init; } = 1;
}
