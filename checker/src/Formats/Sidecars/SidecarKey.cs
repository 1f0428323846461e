using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Formats.Sidecars;

/// <summary>One data key as a sidecar lists it (spec §4.2).</summary>
/// <param name="Wrapped">The 60 bytes of <see cref="Envelopes.KeyWrap"/>.</param>
/// <param name="LocalEpoch">This node's epoch under the key.</param>
internal sealed record SidecarKey(KeyPurpose Purpose, ReadOnlyMemory<byte> Wrapped, ushort LocalEpoch);
