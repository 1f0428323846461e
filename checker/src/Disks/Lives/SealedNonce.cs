using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Disks.Lives;

/// <summary>The nonce and authentication tag of an envelope, with the fingerprint of its key.</summary>
internal sealed record SealedNonce(UInt128 Key, KeyPurpose Purpose, Nonce Nonce, UInt128 Tag);
