using System.Text;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using Elastickv.Node.Redis;
using Elastickv.Node.S3;
using Elastickv.Node.Tests.Redis;
using Elastickv.Node.Transport;

namespace Elastickv.Node.Tests.S3;

/// <summary>A node that speaks S3 on loopback, with a bucket, and the SDK's client of it.</summary>
internal sealed class S3Fixture : IAsyncDisposable
{
    public const string Bucket = "objects";

    private readonly List<IAsyncDisposable> _servers = [];
    private readonly List<AmazonS3Client> _clients = [];

    public ServerFixture Servers { get; } = new();

    /// <summary>The node that leads.</summary>
    public FakeConsensus Leader { get; private set; } = null!;

    public AmazonS3Client Client { get; private set; } = null!;

    public RedisServer Redis { get; private set; } = null!;

    public static async Task<S3Fixture> StartAsync()
    {
        var fixture = new S3Fixture();
        fixture.Leader = fixture.Servers.Group.Member("a");
        fixture.Redis = fixture.Servers.Start(fixture.Leader);
        fixture.Client = await fixture.ServeAsync(fixture.Redis);
        await fixture.Client.PutBucketAsync(Bucket);
        return fixture;
    }

    /// <summary>Gives a node an S3 listener.</summary>
    public async Task<AmazonS3Client> ServeAsync(RedisServer node)
    {
        HttpEndpoint server = S3Server.At("127.0.0.1:0", node.Router);
        _servers.Add(server);
        await server.StartAsync(CancellationToken.None);
        var client = new AmazonS3Client(
            new BasicAWSCredentials("none", "none"),
            new AmazonS3Config { ServiceURL = $"http://{server.LocalEndPoint}", AuthenticationRegion = "local", ForcePathStyle = true, MaxErrorRetry = 0, Timeout = TimeSpan.FromSeconds(30) });
        _clients.Add(client);
        return client;
    }

    public Task<PutObjectResponse> PutAsync(string key, string body) =>
        Client.PutObjectAsync(new PutObjectRequest { BucketName = Bucket, Key = key, ContentBody = body, ContentType = "text/plain", UseChunkEncoding = false });

    public async Task<string> GetAsync(string key, ByteRange? range = null)
    {
        using GetObjectResponse response = await Client.GetObjectAsync(new GetObjectRequest { BucketName = Bucket, Key = key, ByteRange = range });
        using var reader = new StreamReader(response.ResponseStream);
        return await reader.ReadToEndAsync();
    }

    public async Task<string> BeginAsync(string key) => (await Client.InitiateMultipartUploadAsync(Bucket, key)).UploadId;

    public async Task<PartETag> PartAsync(string key, string upload, int number, string body)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(body));
        UploadPartResponse part = await Client.UploadPartAsync(
            new UploadPartRequest { BucketName = Bucket, Key = key, UploadId = upload, PartNumber = number, InputStream = stream, UseChunkEncoding = false });
        return new PartETag(number, part.ETag);
    }

    public Task<CompleteMultipartUploadResponse> CompleteAsync(string key, string upload, params List<PartETag> parts) =>
        Client.CompleteMultipartUploadAsync(new CompleteMultipartUploadRequest { BucketName = Bucket, Key = key, UploadId = upload, PartETags = parts });

    public async ValueTask DisposeAsync()
    {
        foreach (AmazonS3Client client in _clients)
            client.Dispose();
        foreach (IAsyncDisposable server in _servers)
            await server.DisposeAsync();
        await Servers.DisposeAsync();
    }
}
