using System.Numerics;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Google.Api.Gax;
using Google.Api.Gax.Grpc;
using Google.Cloud.Kms.V1;
using Google.Protobuf;
using Grpc.Core;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>
/// The client for <c>gcp-kms://RESOURCE</c>. Uses <c>GOOGLE_APPLICATION_CREDENTIALS</c>, or an emulator's endpoint and
/// bearer token.
/// </summary>
internal sealed class GcpKmsClient : KeyServiceClient
{
    public const string Scheme = "gcp-kms";

    private static readonly ByteString Purpose = ByteString.CopyFrom(AssociatedData);

    private readonly Lazy<KeyManagementServiceClient> _kms;
    private readonly CallSettings _settings = CallSettings.FromExpiration(Expiration.FromTimeout(CallTimeout));
    private readonly string _key;

    public GcpKmsClient(string resource, Func<string, string?> environment)
    {
        if (!CryptoKeyName.TryParse(_key = resource, out _))
        {
            throw new ClusterException(
                $"the KEK URI {Scheme}://{resource} is malformed: use {Scheme}://projects/P/locations/L/keyRings/R/cryptoKeys/K");
        }

        if (environment(Variables.GcpEndpoint) is not { Length: > 0 } endpoint)
        {
            Require(environment, "GOOGLE_APPLICATION_CREDENTIALS");
            _kms = new(KeyManagementServiceClient.Create);
            return;
        }

        _settings = _settings.WithHeader("authorization", $"Bearer {Require(environment, Variables.GcpToken)}");
        _kms = new(new KeyManagementServiceClientBuilder { Endpoint = endpoint, ChannelCredentials = ChannelCredentials.Insecure }.Build);
    }

    public static long Crc32C(ByteString bytes) => ~bytes.Aggregate(uint.MaxValue, BitOperations.Crc32C);

    /// <summary>Creates a key version, which the emulator immediately makes primary.</summary>
    private protected override Task AddVersionAsync() =>
        _kms.Value.CreateCryptoKeyVersionAsync(_key, new CryptoKeyVersion(), _settings);

    private protected override async Task<byte[]> EncryptAsync(byte[] key)
    {
        var request = new EncryptRequest { Name = _key, Plaintext = ByteString.CopyFrom(key), AdditionalAuthenticatedData = Purpose };
        (request.PlaintextCrc32C, request.AdditionalAuthenticatedDataCrc32C) =
            (Crc32C(request.Plaintext), Crc32C(Purpose));
        var reply = await _kms.Value.EncryptAsync(request, _settings);
        return Verify(reply.Ciphertext, reply.VerifiedPlaintextCrc32C ? reply.CiphertextCrc32C : null);
    }

    private protected override async Task<byte[]?> DecryptAsync(byte[] wrapped)
    {
        var request = new DecryptRequest { Name = _key, Ciphertext = ByteString.CopyFrom(wrapped), AdditionalAuthenticatedData = Purpose };
        (request.CiphertextCrc32C, request.AdditionalAuthenticatedDataCrc32C) =
            (Crc32C(request.Ciphertext), Crc32C(Purpose));
        try
        {
            var reply = await _kms.Value.DecryptAsync(request, _settings);
            return Verify(reply.Plaintext, reply.PlaintextCrc32C);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.InvalidArgument)
        {
            return null;
        }
    }

    private static byte[] Verify(ByteString bytes, long? checksum) =>
        Crc32C(bytes) == checksum
            ? bytes.ToByteArray()
            : throw new InvalidDataException("a CRC32C checksum does not match");
}
