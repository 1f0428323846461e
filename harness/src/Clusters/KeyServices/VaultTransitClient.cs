using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Serialization;
using VaultSharp;
using VaultSharp.Core;
using VaultSharp.V1.AuthMethods.Token;
using VaultSharp.V1.SecretsEngines;
using VaultSharp.V1.SecretsEngines.Transit;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>
/// The client for <c>vault-transit://MOUNT/KEY</c>. Reads <c>VAULT_ADDR</c> and <c>VAULT_TOKEN</c>, and optionally
/// <c>VAULT_AGENT_ADDR</c>, <c>VAULT_NAMESPACE</c> and <c>VAULT_CACERT</c>.
/// </summary>
internal sealed class VaultTransitClient : KeyServiceClient
{
    public const string Scheme = "vault-transit";
    public const string AddressVariable = "VAULT_ADDR";
    public const string TokenVariable = "VAULT_TOKEN";

    private const string AgentVariable = "VAULT_AGENT_ADDR";

    private readonly VaultClient _vault;
    private readonly string _mount;
    private readonly string _key;

    public VaultTransitClient(string target, Func<string, string?> environment)
    {
        var slash = target.LastIndexOf('/');
        if (slash <= 0 || slash == target.Length - 1)
            throw new ClusterException($"the KEK URI {Scheme}://{target} is malformed: use {Scheme}://MOUNT/KEY");
        (_mount, _key) = (target[..slash], target[(slash + 1)..]);
        var variable = string.IsNullOrEmpty(environment(AgentVariable)) ? AddressVariable : AgentVariable;
        var address = Require(environment, variable);
        if (!Uri.TryCreate(address, UriKind.Absolute, out _))
            throw new ClusterException(
                $"{variable} is not a URL: set it to http://HOST:PORT or https://HOST:PORT");
        var token = new TokenAuthMethodInfo(Require(environment, TokenVariable));
        var settings = new VaultClientSettings(address, token) { VaultServiceTimeout = CallTimeout };
        if (environment("VAULT_NAMESPACE") is { Length: > 0 } name)
            settings.Namespace = name;
        if (environment("VAULT_CACERT") is { Length: > 0 } authorities)
        {
            var handler = new SocketsHttpHandler { SslOptions = { CertificateChainPolicy = Trust(authorities) } };
            settings.MyHttpClientProviderFunc = _ => new HttpClient(handler);
        }

        _vault = new VaultClient(settings);
    }

    /// <summary>Mounts the transit engine and creates the key, in a Vault that the suite has started.</summary>
    public async Task CreateKeyAsync()
    {
        await _vault.V1.System.MountSecretBackendAsync(
            new SecretsEngine { Path = _mount, Type = SecretsEngineType.Transit });
        await _vault.V1.Secrets.Transit.CreateEncryptionKeyAsync(
            _key, new CreateKeyRequestOptions { Type = TransitKeyType.aes256_gcm96 }, _mount);
    }

    private protected override Task AddVersionAsync() =>
        _vault.V1.Secrets.Transit.RotateEncryptionKeyAsync(_key, _mount);

    private protected override async Task<byte[]> EncryptAsync(byte[] key)
    {
        var sealedKey = await _vault.V1.Secrets.Transit.EncryptAsync(
            _key, new Encryption { Base64EncodedPlainText = Convert.ToBase64String(key) }, _mount);
        return Encoding.ASCII.GetBytes(sealedKey.Data.CipherText);
    }

    /// <summary>
    /// Unwraps a key, retrying without associated data for keys wrapped by earlier releases of the suite.
    /// </summary>
    private protected override async Task<byte[]?> DecryptAsync(byte[] wrapped) =>
        await TryDecryptAsync(new Decryption { CipherText = Encoding.ASCII.GetString(wrapped) })
        ?? await TryDecryptAsync(new DecryptRequestOptions { CipherText = Encoding.ASCII.GetString(wrapped) });

    private static X509ChainPolicy Trust(string path)
    {
        const string Remedy = "set it to a PEM file with the certificate of Vault's authority";
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        try
        {
            policy.CustomTrustStore.ImportFromPemFile(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new ClusterException($"VAULT_CACERT cannot be read ({e.Message}): {Remedy}", e);
        }

        return policy.CustomTrustStore.Count > 0
            ? policy
            : throw new ClusterException($"VAULT_CACERT has no certificate: {Remedy}");
    }

    private async Task<byte[]?> TryDecryptAsync(DecryptRequestOptions request)
    {
        try
        {
            var opened = await _vault.V1.Secrets.Transit.DecryptAsync(_key, request, _mount);
            return Convert.FromBase64String(opened.Data.Base64EncodedPlainText);
        }
        catch (VaultApiException e) when (e.HttpStatusCode == HttpStatusCode.BadRequest)
        {
            return null;
        }
    }

    // The library's options lack this field.
    private sealed class Encryption : EncryptRequestOptions
    {
        [JsonPropertyName("associated_data")]
        public byte[] Purpose { get; } = AssociatedData.ToArray();
    }

    private sealed class Decryption : DecryptRequestOptions
    {
        [JsonPropertyName("associated_data")]
        public byte[] Purpose { get; } = AssociatedData.ToArray();
    }
}
