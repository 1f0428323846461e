using System.Collections.Immutable;
using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>A cause in a line of the list.</summary>
/// <param name="Mechanism">Its stable short name.</param>
/// <param name="What">The same as part of a sentence.</param>
/// <param name="Nodes">The nodes that show it.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CardCause(string Mechanism, string What, ImmutableArray<string> Nodes)
{
    public string? Signature { get; init; }

    /// <summary>The id of the known issue that covers it, if one does.</summary>
    public string? KnownIssue { get; init; }
}
