using Google.Cloud.Kms.V1;
using Google.Protobuf;
using Grpc.Core;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>Emulates the Encrypt and Decrypt calls of Google Cloud KMS for one symmetric key.</summary>
internal sealed class GcpKmsEmulator(string token) : KeyManagementService.KeyManagementServiceBase
{
    public const string KeyName = "projects/jepsen/locations/global/keyRings/elastickv/cryptoKeys/kek";

    /// <summary>
    /// The size of a dummy key version header, which makes ciphertexts longer than those wrapped with a KEK file.
    /// </summary>
    private const int HeaderSize = 8;

    private readonly VersionedKey _key = new();

    public override Task<CryptoKeyVersion> CreateCryptoKeyVersion(
        CreateCryptoKeyVersionRequest request, ServerCallContext context)
    {
        Authorize(context, request.Parent);
        return Task.FromResult(new CryptoKeyVersion { Name = NameVersion(_key.Rotate()) });
    }

    public override Task<EncryptResponse> Encrypt(EncryptRequest request, ServerCallContext context)
    {
        Authorize(context, request.Name);
        var version = _key.Latest;
        var response = new EncryptResponse
        {
            Name = NameVersion(version),
            VerifiedPlaintextCrc32C = Verify(request.Plaintext, request.PlaintextCrc32C),
            VerifiedAdditionalAuthenticatedDataCrc32C =
                Verify(request.AdditionalAuthenticatedData, request.AdditionalAuthenticatedDataCrc32C),
        };
        var encrypted = _key.Encrypt(version, request.Plaintext.Span, request.AdditionalAuthenticatedData.Span);
        response.Ciphertext = ByteString.CopyFrom((byte[])[.. BitConverter.GetBytes(version), .. encrypted]);
        response.CiphertextCrc32C = GcpKmsClient.Crc32C(response.Ciphertext);
        return Task.FromResult(response);
    }

    public override Task<DecryptResponse> Decrypt(DecryptRequest request, ServerCallContext context)
    {
        Authorize(context, request.Name);
        Verify(request.Ciphertext, request.CiphertextCrc32C);
        Verify(request.AdditionalAuthenticatedData, request.AdditionalAuthenticatedDataCrc32C);
        var bytes = request.Ciphertext.Span;
        var plain = bytes.Length < HeaderSize
            ? null
            : _key.Decrypt(BitConverter.ToInt64(bytes), bytes[HeaderSize..], request.AdditionalAuthenticatedData.Span);
        var plaintext = ByteString.CopyFrom(
            plain ?? throw new RpcException(new Status(StatusCode.InvalidArgument, "the ciphertext is invalid")));
        return Task.FromResult(
            new DecryptResponse { Plaintext = plaintext, PlaintextCrc32C = GcpKmsClient.Crc32C(plaintext) });
    }

    /// <summary>Throws if an optional CRC32C checksum is wrong. Returns whether one was supplied.</summary>
    private static bool Verify(ByteString bytes, long? checksum) =>
        checksum is null || checksum == GcpKmsClient.Crc32C(bytes)
        ? checksum is not null
        : throw new RpcException(new Status(StatusCode.InvalidArgument, "a checksum does not match"));

    private static string NameVersion(long version) => $"{KeyName}/cryptoKeyVersions/{version}";

    private void Authorize(ServerCallContext context, string key)
    {
        if (context.RequestHeaders.GetValue("authorization") != $"Bearer {token}")
            throw new RpcException(new Status(StatusCode.Unauthenticated, "the credentials are invalid"));
        if (key != KeyName)
            throw new RpcException(new Status(StatusCode.NotFound, "there is no such key"));
    }
}
