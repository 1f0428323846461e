using Amazon;
using Amazon.KeyManagementService;
using Amazon.KeyManagementService.Model;
using Amazon.Runtime;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>
/// The client for <c>aws-kms://KEY-ARN</c>. Reads the standard AWS credential variables and the optional
/// <c>AWS_ENDPOINT_URL_KMS</c>.
/// </summary>
internal sealed class AwsKmsClient : KeyServiceClient
{
    public const string Scheme = "aws-kms";
    public const string EndpointVariable = "AWS_ENDPOINT_URL_KMS";
    public const string IdVariable = "AWS_ACCESS_KEY_ID";
    public const string SecretVariable = "AWS_SECRET_ACCESS_KEY";

    private readonly Dictionary<string, string> _context =
        new(StringComparer.Ordinal) { ["elastickv-purpose"] = "dek-wrap-v1" };
    private readonly Func<AmazonKeyManagementServiceClient> _connect;
    private readonly string _key;

    public AwsKmsClient(string arn, Func<string, string?> environment)
    {
        if (!Arn.TryParse(arn, out var parsed)
            || parsed is not { Service: "kms", Region.Length: > 0, Resource: ['k', 'e', 'y', '/', _, ..] })
            throw new ClusterException(
                $"the KEK URI {Scheme}://{arn} is malformed: use {Scheme}://arn:aws:kms:REGION:ACCOUNT:key/ID");
        (_key, _connect) = (arn, Connector(parsed.Region, environment));
    }

    /// <summary>Creates a key, in an emulator that the suite has started, and returns its ARN.</summary>
    public static async Task<string> CreateKeyAsync(string region, Func<string, string?> environment)
    {
        using var kms = Connector(region, environment)();
        return (await kms.CreateKeyAsync(new CreateKeyRequest())).KeyMetadata.Arn;
    }

    private protected override async Task AddVersionAsync()
    {
        using var kms = _connect();
        await kms.RotateKeyOnDemandAsync(new() { KeyId = _key });
    }

    private protected override async Task<byte[]> EncryptAsync(byte[] key)
    {
        using var kms = _connect();
        var sealedKey =
            await kms.EncryptAsync(new() { KeyId = _key, EncryptionContext = _context, Plaintext = new(key) });
        return sealedKey.CiphertextBlob.ToArray();
    }

    private protected override async Task<byte[]?> DecryptAsync(byte[] wrapped)
    {
        using var kms = _connect();
        try
        {
            var opened = await kms.DecryptAsync(
                new() { KeyId = _key, EncryptionContext = _context, CiphertextBlob = new(wrapped) });
            return opened.Plaintext.ToArray();
        }
        catch (Exception e) when (e is InvalidCiphertextException or IncorrectKeyException)
        {
            return null;
        }
    }

    private static Func<AmazonKeyManagementServiceClient> Connector(string region, Func<string, string?> environment)
    {
        var (id, secret, session) =
            (Require(environment, IdVariable), Require(environment, SecretVariable), environment("AWS_SESSION_TOKEN"));
        AWSCredentials credentials = string.IsNullOrEmpty(session)
            ? new BasicAWSCredentials(id, secret)
            : new SessionAWSCredentials(id, secret, session);
        var config = new AmazonKeyManagementServiceConfig { Timeout = CallTimeout };
        if (environment(EndpointVariable) is { Length: > 0 } endpoint)
            (config.ServiceURL, config.AuthenticationRegion) = (endpoint, region);
        else
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(region);
        return () => new AmazonKeyManagementServiceClient(credentials, config);
    }
}
