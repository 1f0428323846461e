using System.Net;
using Amazon.Runtime;
using Amazon.Runtime.Internal;

namespace Elastickv.Jepsen.Workloads.Aws;

/// <summary>
/// Creates AWS SDK clients that connect directly to a node, never retry, and ignore the user's AWS configuration.
/// </summary>
internal static class AwsClients
{
    private static readonly BasicAWSCredentials DummyCredentials = new("none", "none");

    static AwsClients()
    {
        RuntimePipelineCustomizerRegistry.Instance.Register(new SingleTry());
        RuntimePipelineCustomizerRegistry.Instance.Register(new WithoutOperationName());
    }

    /// <summary>Creates an SDK client for a node's endpoint, with dummy credentials and the given timeout.</summary>
    public static TClient Create<TClient, TConfig>(Func<AWSCredentials, TConfig, TClient> create, TConfig config, IPEndPoint server, TimeSpan limit)
        where TConfig : ClientConfig
    {
        // First, because without it the SDK looks for a region and may ask the instance metadata service.
        config.ServiceURL = $"http://{server}";
        config.AuthenticationRegion = "local";
        config.Timeout = limit;
        config.HttpClientFactory = DirectHttp.Instance;
        IgnoreUserSettings(config);
        return create(DummyCredentials, config);
    }

    /// <summary>
    /// Sets the options that the SDK would otherwise read from <c>AWS_*</c> variables or the user's profile.
    /// </summary>
    private static void IgnoreUserSettings(ClientConfig config)
    {
        // The mode "auto" asks the instance metadata service.
        config.DefaultConfigurationMode = DefaultConfigurationMode.Standard;
        config.UseFIPSEndpoint = false;
        config.UseDualstackEndpoint = false;
        config.IgnoreConfiguredEndpointUrls = true;
        config.EndpointDiscoveryEnabled = false;
        config.AccountIdEndpointMode = AccountIdEndpointMode.DISABLED;
        config.RetryMode = RequestRetryMode.Standard;
        config.DisableRequestCompression = true;
        config.RequestChecksumCalculation = RequestChecksumCalculation.WHEN_SUPPORTED;
        config.ResponseChecksumValidation = ResponseChecksumValidation.WHEN_SUPPORTED;
        config.AuthSchemePreference = ["sigv4"];
    }
}
