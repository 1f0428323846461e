namespace Elastickv.Node.Encryption.Keys;

/// <summary>
/// The key service is unreachable or denies access. This may be transient, and does not imply a wrong key.
/// </summary>
internal sealed class KeyServiceException(string message, Exception? cause = null) : Exception(message, cause);
