namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>Wraps and unwraps data keys through a key service, as elastickv does.</summary>
internal abstract class KeyServiceClient
{
    private protected static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(30);

    private protected static ReadOnlySpan<byte> AssociatedData => "elastickv-dek-wrap-v1"u8;

    /// <summary>The client of a <c>--kekUri</c>. It connects when it is first used.</summary>
    /// <param name="environment">The variables that name the endpoint and the credentials. Nothing else is searched.</param>
    /// <exception cref="ClusterException">The URI is malformed, or a variable is missing.</exception>
    public static KeyServiceClient Open(string uri, Func<string, string?> environment) => uri.Split("://", 2) switch
    {
        [VaultTransitClient.Scheme, var target] => new VaultTransitClient(target, environment),
        [AwsKmsClient.Scheme, var arn] => new AwsKmsClient(arn, environment),
        [GcpKmsClient.Scheme, var resource] => new GcpKmsClient(resource, environment),
        _ => throw new ClusterException(
            $"the KEK URI {uri} has an unknown scheme: use vault-transit://, aws-kms:// or gcp-kms://"),
    };

    /// <exception cref="ClusterException">The service is unreachable or denies access.</exception>
    public Task<byte[]> WrapAsync(byte[] key) => CallAsync(() => EncryptAsync(key));

    /// <summary>Unwraps a data key. Returns null if the service rejects the ciphertext.</summary>
    /// <inheritdoc cref="WrapAsync"/>
    public Task<byte[]?> UnwrapAsync(ReadOnlyMemory<byte> wrapped) => CallAsync(() => DecryptAsync(wrapped.ToArray()));

    /// <summary>Gives the key a new version, in a service that the suite has started.</summary>
    internal Task RotateAsync() => CallAsync(async () =>
    {
        await AddVersionAsync();
        return true;
    });

    private protected static string Require(Func<string, string?> environment, string variable) =>
        environment(variable) is { Length: > 0 } value
            ? value
            : throw new ClusterException($"the key service needs {variable}: set it");

    private protected abstract Task AddVersionAsync();

    private protected abstract Task<byte[]> EncryptAsync(byte[] key);

    private protected abstract Task<byte[]?> DecryptAsync(byte[] wrapped);

    /// <summary>Runs a call, converting any library's exception to <c>ClusterException</c>.</summary>
    private static async Task<T> CallAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch (Exception e)
        {
            var reason = e.GetBaseException().Message.ReplaceLineEndings(" ").Trim();
            throw new ClusterException(
                $"the key service failed ({reason}): check its address, the credentials and the key", e);
        }
    }
}
