using System.Numerics;
using Google.Api.Gax;
using Google.Api.Gax.Grpc;
using Google.Cloud.Kms.V1;
using Google.Protobuf;
using Grpc.Core;

namespace Elastickv.Node.Encryption.Keys.Services;

/// <summary>
/// <c>gcp-kms://RESOURCE</c>, with CRC32C checked in both directions. <c>ELASTICKV_GCP_KMS_ENDPOINT</c> names an
/// emulator, which is reached without TLS and with the bearer token in <c>ELASTICKV_GCP_KMS_TOKEN</c>.
/// </summary>
internal sealed class GcpKms : KeyService
{
    private static readonly ByteString Bound = ByteString.CopyFrom(AssociatedData);

    private readonly KeyManagementServiceClient _client;
    private readonly CallSettings _call = CallSettings.FromExpiration(Expiration.FromTimeout(CallTimeout));
    private readonly string _key;

    public GcpKms(string resource, Func<string, string?> environment)
        : base("GCP KMS")
    {
        _key = CryptoKeyName.TryParse(resource, out _)
            ? resource
            : throw InvalidUri("expected gcp-kms://projects/P/locations/L/keyRings/R/cryptoKeys/K");
        var builder = new KeyManagementServiceClientBuilder();
        if (environment("ELASTICKV_GCP_KMS_ENDPOINT") is { Length: > 0 } endpoint)
        {
            (builder.Endpoint, builder.ChannelCredentials) = (endpoint, ChannelCredentials.Insecure);
            _call = _call.WithHeader("authorization", $"Bearer {Require(environment, "ELASTICKV_GCP_KMS_TOKEN")}");
        }
        else
        {
            Require(environment, "GOOGLE_APPLICATION_CREDENTIALS");
        }

        _client = builder.Build();
        _call = _call.WithRetry(RetrySettings.FromConstantBackoff(1, TimeSpan.Zero, _ => false));
    }

    protected override async Task<byte[]> EncryptAsync(byte[] key)
    {
        var plaintext = ByteString.CopyFrom(key);
        var request = new EncryptRequest
        {
            Name = _key,
            Plaintext = plaintext,
            PlaintextCrc32C = Crc(plaintext),
            AdditionalAuthenticatedData = Bound,
            AdditionalAuthenticatedDataCrc32C = Crc(Bound),
        };
        var response = await _client.EncryptAsync(request, _call);
        return response is { VerifiedPlaintextCrc32C: true, VerifiedAdditionalAuthenticatedDataCrc32C: true }
            ? Checked(response.Ciphertext, response.CiphertextCrc32C)
            : throw new InvalidDataException("the service did not verify the request's checksums");
    }

    protected override async Task<byte[]> DecryptAsync(byte[] wrapped)
    {
        var ciphertext = ByteString.CopyFrom(wrapped);
        var request = new DecryptRequest
        {
            Name = _key,
            Ciphertext = ciphertext,
            CiphertextCrc32C = Crc(ciphertext),
            AdditionalAuthenticatedData = Bound,
            AdditionalAuthenticatedDataCrc32C = Crc(Bound),
        };
        try
        {
            var response = await _client.DecryptAsync(request, _call);
            return Checked(response.Plaintext, response.PlaintextCrc32C);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.InvalidArgument)
        {
            return [];
        }
    }

    private static byte[] Checked(ByteString bytes, long? checksum) =>
        checksum == Crc(bytes)
            ? bytes.ToByteArray()
            : throw new InvalidDataException("the response has a wrong checksum");

    private static long Crc(ByteString bytes) => ~bytes.Aggregate(uint.MaxValue, BitOperations.Crc32C);
}
