using System.Net;
using Amazon.Runtime;
using Amazon.Runtime.Internal;

namespace Elastickv.Jepsen.Workloads.Aws;

/// <summary>What clients of the SDK of AWS need to speak to a node. They send each request once, straight to the node.</summary>
internal static class AwsClients
{
    private static readonly BasicAWSCredentials Anybody = new("none", "none");

    static AwsClients() => RuntimePipelineCustomizerRegistry.Instance.Register(new SingleTry());

    /// <summary>Makes a client.</summary>
    /// <param name="create">Its constructor.</param>
    /// <param name="config">What is special about it.</param>
    /// <param name="server">Where the node speaks its protocol.</param>
    /// <param name="limit">How long it waits for an answer.</param>
    public static TClient Create<TClient, TConfig>(Func<AWSCredentials, TConfig, TClient> create, TConfig config, IPEndPoint server, TimeSpan limit)
        where TConfig : ClientConfig
    {
        // First, because without it the SDK looks for a region and may ask the instance metadata service.
        config.ServiceURL = $"http://{server}";
        config.AuthenticationRegion = "local";
        config.Timeout = limit;
        config.HttpClientFactory = DirectHttp.Instance;
        IgnoreUserSettings(config);
        return create(Anybody, config);
    }

    /// <summary>The SDK takes each setting that is left unset from <c>AWS_*</c> variables or the user's profile.</summary>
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
