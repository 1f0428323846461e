namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>An image that an Engine has.</summary>
/// <param name="Id">Its digest: what a name means may change.</param>
/// <param name="Size">In bytes.</param>
/// <param name="User">Whom its containers run as: empty for root, else a number or a name, with an optional group behind a colon.</param>
/// <param name="Labels">Its labels.</param>
public sealed record EngineImage(string Id, long Size, string User, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>Its <c>ENTRYPOINT</c>; empty for none.</summary>
    public IReadOnlyList<string> EntryPoint { get; init; } = [];

    /// <summary>Its <c>CMD</c>; empty for none.</summary>
    public IReadOnlyList<string> Command { get; init; } = [];
}
