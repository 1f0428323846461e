namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <param name="Id">The image digest.</param>
/// <param name="Size">In bytes.</param>
/// <param name="User">The image's <c>USER</c>, as <c>user[:group]</c>; empty for root.</param>
internal sealed record EngineImage(string Id, long Size, string User, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>The image's <c>ENTRYPOINT</c>; empty for none.</summary>
    public IReadOnlyList<string> EntryPoint { get; init; } = [];

    /// <summary>The image's <c>CMD</c>; empty for none.</summary>
    public IReadOnlyList<string> Command { get; init; } = [];
}
