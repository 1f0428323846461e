using Amazon.Runtime.Internal;

namespace Elastickv.Jepsen.Workloads.Aws;

/// <summary>
/// Removes the retry handler from AWS SDK clients. <c>MaxErrorRetry = 0</c> is not enough: the DynamoDB client still
/// retries ten times.
/// </summary>
internal sealed class SingleTry : IRuntimePipelineCustomizer
{
    public string UniqueName => nameof(SingleTry);

    public void Customize(Type type, RuntimePipeline pipeline) => pipeline.RemoveHandler<RetryHandler>();
}
