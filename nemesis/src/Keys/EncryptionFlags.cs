using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Nemesis.Keys;

/// <summary>The flags that make a node take part in encryption (spec §12.1), without dashes.</summary>
internal static class EncryptionFlags
{
    public static ImmutableArray<string> All { get; } = [Flags.Enabled, Flags.SidecarPath, Flags.KekFile];

    /// <summary>The flags to omit to get a node that starts on an empty disk but cannot unwrap any key.</summary>
    public static ImmutableArray<string> OfCapability { get; } = [Flags.Enabled, Flags.KekFile];
}
