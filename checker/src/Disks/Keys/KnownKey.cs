using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Disks.Keys;

/// <summary>A data key that could be unwrapped.</summary>
/// <param name="Fingerprint">A hash of the key material.</param>
/// <param name="Cipher">AES-256-GCM under it; used by one thread at a time.</param>
internal sealed record KnownKey(uint Id, KeyPurpose Purpose, UInt128 Fingerprint, AesGcm Cipher);
