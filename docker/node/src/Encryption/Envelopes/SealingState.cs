using Elastickv.Node.Encryption.Keys;

namespace Elastickv.Node.Encryption.Envelopes;

/// <summary>
/// The current settings for encrypting values. The state machine replaces them atomically during apply.
/// </summary>
/// <param name="Active">The storage envelope is switched on.</param>
/// <param name="KeyId">Active storage key, 0 for none.</param>
public sealed record SealingState(bool Active, uint KeyId, NonceFactory Nonces);
