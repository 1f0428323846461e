namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>An edit that makes a <c>keys.json</c> invalid.</summary>
/// <param name="Edit">Transforms the original content.</param>
internal sealed record SidecarForgery(Func<byte[], byte[]> Edit)
{
    /// <summary>The file mode to set, or null for owner-only access.</summary>
    public UnixFileMode? Mode { get; init; }

    /// <summary>
    /// Whether the edit only lowers nonce epochs. A node still in its first epoch may accept such an edit.
    /// </summary>
    public bool HasOnlyEarlierEpochs { get; init; }
}
