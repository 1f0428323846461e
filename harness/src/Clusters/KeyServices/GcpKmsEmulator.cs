using System.Security.Cryptography;
using Google.Cloud.Kms.V1;
using Google.Protobuf;
using Grpc.Core;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>Emulates the Encrypt and Decrypt calls of Google Cloud KMS for one symmetric key.</summary>
internal sealed class GcpKmsEmulator(string token) : KeyManagementService.KeyManagementServiceBase
{
    public const string KeyName = "projects/jepsen/locations/global/keyRings/elastickv/cryptoKeys/kek";

    private const int NonceSize = 12, TagSize = 16;

    /// <summary>
    /// The size of a dummy key version header, which makes ciphertexts longer than those wrapped with a KEK file.
    /// </summary>
    private const int HeaderSize = 8;

    private readonly byte[] _key = RandomNumberGenerator.GetBytes(32);
    private long _version = 1;

    public override Task<CryptoKeyVersion> CreateCryptoKeyVersion(
        CreateCryptoKeyVersionRequest request, ServerCallContext context)
    {
        Authorize(context, request.Parent);
        return Task.FromResult(new CryptoKeyVersion { Name = NameVersion(Interlocked.Increment(ref _version)) });
    }

    public override Task<EncryptResponse> Encrypt(EncryptRequest request, ServerCallContext context)
    {
        Authorize(context, request.Name);
        var version = Interlocked.Read(ref _version);
        var header = BitConverter.GetBytes(version);
        var response = new EncryptResponse
        {
            Name = NameVersion(version),
            VerifiedPlaintextCrc32C = Verify(request.Plaintext, request.PlaintextCrc32C),
            VerifiedAdditionalAuthenticatedDataCrc32C =
                Verify(request.AdditionalAuthenticatedData, request.AdditionalAuthenticatedDataCrc32C),
        };
        var (nonce, body, tag) =
            (RandomNumberGenerator.GetBytes(NonceSize), new byte[request.Plaintext.Length], new byte[TagSize]);
        using var cipher = new AesGcm(HMACSHA256.HashData(_key, header), TagSize);
        cipher.Encrypt(nonce, request.Plaintext.Span, body, tag, request.AdditionalAuthenticatedData.Span);
        response.Ciphertext = ByteString.CopyFrom((byte[])[.. header, .. nonce, .. body, .. tag]);
        response.CiphertextCrc32C = GcpKmsClient.Crc32C(response.Ciphertext);
        return Task.FromResult(response);
    }

    public override Task<DecryptResponse> Decrypt(DecryptRequest request, ServerCallContext context)
    {
        Authorize(context, request.Name);
        Verify(request.Ciphertext, request.CiphertextCrc32C);
        Verify(request.AdditionalAuthenticatedData, request.AdditionalAuthenticatedDataCrc32C);
        try
        {
            var bytes = request.Ciphertext.Span[HeaderSize..];
            var plain = new byte[bytes[NonceSize..^TagSize].Length];
            using var cipher = new AesGcm(HMACSHA256.HashData(_key, request.Ciphertext.Span[..HeaderSize]), TagSize);
            cipher.Decrypt(
                bytes[..NonceSize],
                bytes[NonceSize..^TagSize],
                bytes[^TagSize..],
                plain,
                request.AdditionalAuthenticatedData.Span);
            var plaintext = ByteString.CopyFrom(plain);
            return Task.FromResult(
                new DecryptResponse { Plaintext = plaintext, PlaintextCrc32C = GcpKmsClient.Crc32C(plaintext) });
        }
        catch (Exception e) when (e is AuthenticationTagMismatchException or ArgumentOutOfRangeException)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument, "the ciphertext is invalid"));
        }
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
