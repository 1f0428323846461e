using System.Net;
using System.Text;
using Newtonsoft.Json;
using VaultSharp;
using VaultSharp.Core;
using VaultSharp.V1.AuthMethods.Token;
using VaultSharp.V1.SecretsEngines;
using VaultSharp.V1.SecretsEngines.Transit;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary><c>vault-transit://MOUNT/KEY</c>, with <c>VAULT_ADDR</c> and <c>VAULT_TOKEN</c>.</summary>
internal sealed class VaultTransitClient : KeyServiceClient
{
    public const string Scheme = "vault-transit";
    public const string AddressVariable = "VAULT_ADDR";
    public const string TokenVariable = "VAULT_TOKEN";

    private readonly VaultClient _vault;
    private readonly string _mount;
    private readonly string _key;

    public VaultTransitClient(string target, Func<string, string?> environment)
    {
        var slash = target.LastIndexOf('/');
        if (slash <= 0 || slash == target.Length - 1)
            throw new ClusterException($"the KEK URI {Scheme}://{target} is malformed: use {Scheme}://MOUNT/KEY");
        (_mount, _key) = (target[..slash], target[(slash + 1)..]);
        var address = Require(environment, AddressVariable);
        if (!Uri.TryCreate(address, UriKind.Absolute, out _))
            throw new ClusterException(
                $"{AddressVariable} is not a URL: set it to http://HOST:PORT or https://HOST:PORT");
        var token = new TokenAuthMethodInfo(Require(environment, TokenVariable));
        _vault = new VaultClient(new VaultClientSettings(address, token) { VaultServiceTimeout = CallTimeout });
    }

    /// <summary>Mounts the transit engine and creates the key, in a Vault that the suite has started.</summary>
    public async Task CreateKeyAsync()
    {
        await _vault.V1.System.MountSecretBackendAsync(
            new SecretsEngine { Path = _mount, Type = SecretsEngineType.Transit });
        await _vault.V1.Secrets.Transit.CreateEncryptionKeyAsync(
            _key, new CreateKeyRequestOptions { Type = TransitKeyType.aes256_gcm96 }, _mount);
    }

    private protected override async Task<byte[]> EncryptAsync(byte[] key)
    {
        var sealedKey = await _vault.V1.Secrets.Transit.EncryptAsync(
            _key, new Encryption { Base64EncodedPlainText = Convert.ToBase64String(key) }, _mount);
        return Encoding.ASCII.GetBytes(sealedKey.Data.CipherText);
    }

    private protected override async Task<byte[]?> DecryptAsync(byte[] wrapped)
    {
        try
        {
            var opened = await _vault.V1.Secrets.Transit.DecryptAsync(
                _key, new Decryption { CipherText = Encoding.ASCII.GetString(wrapped) }, _mount);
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
        [JsonProperty("associated_data")]
        public byte[] Purpose { get; } = AssociatedData.ToArray();
    }

    private sealed class Decryption : DecryptRequestOptions
    {
        [JsonProperty("associated_data")]
        public byte[] Purpose { get; } = AssociatedData.ToArray();
    }
}
