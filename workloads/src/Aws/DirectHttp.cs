using Amazon.Runtime;

namespace Elastickv.Jepsen.Workloads.Aws;

/// <summary>The HTTP client under all AWS clients. It uses no proxy and follows no redirect; callers set timeouts.</summary>
internal sealed class DirectHttp : HttpClientFactory
{
    private DirectHttp()
    {
    }

    public static DirectHttp Instance { get; } = new();

    public static HttpClient Client { get; } =
        new(new BucketPathHandler(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, UseCookies = false }))
        {
            Timeout = Timeout.InfiniteTimeSpan,
        };

    public override HttpClient CreateHttpClient(IClientConfig clientConfig) => Client;

    public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

    public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;

    /// <summary>
    /// Rewrites the SDK's <c>/bucket/</c> path to <c>/bucket</c>, since elastickv reads the former as an empty object
    /// name, and then signs the request.
    /// </summary>
    private sealed class BucketPathHandler(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.RequestUri is { } uri && uri.AbsolutePath.Split('/') is ["", { Length: > 0 } bucket, ""])
                request.RequestUri = new Uri($"{uri.Scheme}://{uri.Authority}/{bucket}{uri.Query}");
            await RequestSigner.SignAsync(request, TimeProvider.System.GetUtcNow().UtcDateTime, cancellationToken);
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
