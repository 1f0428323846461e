using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Serving;

/// <summary>A failure cause as shown in the web UI's run list.</summary>
/// <param name="Mechanism">The stable name of the failure mode.</param>
/// <param name="What">A phrase that describes the failure mode.</param>
/// <param name="Nodes">The nodes that show it.</param>
internal sealed record CardCause(string Mechanism, string What, ImmutableArray<string> Nodes)
{
    public string? Signature { get; init; }

    /// <summary>The cause's known issue, or else its signature and wrong step.</summary>
    public string? Identity { get; init; }

    public string? KnownIssue { get; init; }
}
