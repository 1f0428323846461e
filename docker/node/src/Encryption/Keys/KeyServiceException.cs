namespace Elastickv.Node.Encryption.Keys;

/// <summary>The key service is unreachable or denies access. That says nothing about the key, and may pass.</summary>
internal sealed class KeyServiceException(string message, Exception? cause = null) : Exception(message, cause);
