using Amazon;
using Amazon.KeyManagementService;
using Amazon.KeyManagementService.Model;
using Amazon.Runtime;

namespace Elastickv.Node.Encryption.Keys.Services;

/// <summary>A KEK in AWS KMS (<c>aws-kms://KEY-ARN</c>). A wrapped key is the ciphertext blob.</summary>
internal sealed class AwsKms : KeyService
{
    private readonly Func<AmazonKeyManagementServiceClient> _connect;
    private readonly string _arn;

    public AwsKms(string arn, Func<string, string?> environment)
        : base("AWS KMS")
    {
        if (arn.Split(':') is not ["arn", _, "kms", { Length: > 0 } region, { Length: > 0 }, ['k', 'e', 'y', '/', _, ..]])
            throw InvalidUri("expected aws-kms://arn:aws:kms:REGION:ACCOUNT:key/ID");
        var (id, secret) = (Require(environment, "AWS_ACCESS_KEY_ID"), Require(environment, "AWS_SECRET_ACCESS_KEY"));
        AWSCredentials credentials = environment("AWS_SESSION_TOKEN") is { Length: > 0 } session
            ? new SessionAWSCredentials(id, secret, session)
            : new BasicAWSCredentials(id, secret);
        var config = new AmazonKeyManagementServiceConfig { Timeout = CallTimeout, MaxErrorRetry = 0 };
        if (environment("AWS_ENDPOINT_URL_KMS") is { Length: > 0 } endpoint)
            (config.ServiceURL, config.AuthenticationRegion) = (endpoint, region);
        else
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(region);
        (_arn, _connect) = (arn, () => new AmazonKeyManagementServiceClient(credentials, config));
    }

    private static Dictionary<string, string> Context =>
        new(StringComparer.Ordinal) { ["elastickv-purpose"] = "dek-wrap-v1" };

    protected override async Task<byte[]> EncryptAsync(byte[] key)
    {
        using var client = _connect();
        var request =
            new EncryptRequest { KeyId = _arn, Plaintext = new MemoryStream(key), EncryptionContext = Context };
        return (await client.EncryptAsync(request)).CiphertextBlob.ToArray();
    }

    protected override async Task<byte[]> DecryptAsync(byte[] wrapped)
    {
        using var client = _connect();
        var request = new DecryptRequest { KeyId = _arn, CiphertextBlob = new MemoryStream(wrapped), EncryptionContext = Context };
        try
        {
            return (await client.DecryptAsync(request)).Plaintext.ToArray();
        }
        catch (AmazonKeyManagementServiceException e) when (e is InvalidCiphertextException or IncorrectKeyException)
        {
            return [];
        }
    }
}
