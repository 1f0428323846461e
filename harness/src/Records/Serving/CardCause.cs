using System.Collections.Immutable;
using System.ComponentModel;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>A failure cause as shown in the web UI's run list.</summary>
/// <param name="Mechanism">The stable name of the failure mode.</param>
/// <param name="What">A phrase that describes the failure mode.</param>
/// <param name="Nodes">The nodes that show it.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CardCause(string Mechanism, string What, ImmutableArray<string> Nodes)
{
    public string? Signature { get; init; }

    public string? KnownIssue { get; init; }
}
