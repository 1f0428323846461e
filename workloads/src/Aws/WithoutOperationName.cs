using Amazon.Runtime;
using Amazon.Runtime.Internal;

namespace Elastickv.Jepsen.Workloads.Aws;

/// <summary>
/// Removes the parameter <c>x-id</c>, with which the AWS SDK names an S3 operation. No recording shows how elastickv
/// answers a request that has it.
/// </summary>
internal sealed class WithoutOperationName : IRuntimePipelineCustomizer
{
    public string UniqueName => nameof(WithoutOperationName);

    public void Customize(Type type, RuntimePipeline pipeline) => pipeline.AddHandlerAfter<Marshaller>(new Handler());

    private sealed class Handler : PipelineHandler
    {
        public override Task<T> InvokeAsync<T>(IExecutionContext executionContext)
        {
            executionContext.RequestContext.Request.SubResources.Remove("x-id");
            return base.InvokeAsync<T>(executionContext);
        }
    }
}
