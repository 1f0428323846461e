using System.Collections.Immutable;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>The flags that make a node take part in encryption (spec §12.1), without dashes.</summary>
internal static class EncryptionFlags
{
    public const string Enabled = "encryption-enabled";
    public const string Path = "encryptionSidecarPath";
    public const string Kek = "kekFile";

    public static ImmutableArray<string> All { get; } = [Enabled, Path, Kek];

    /// <summary>The flags to omit to get a node that starts on an empty disk but cannot unwrap any key.</summary>
    public static ImmutableArray<string> OfCapability { get; } = [Enabled, Kek];
}
