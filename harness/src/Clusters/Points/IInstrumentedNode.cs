namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>A node that exposes instrumentation points.</summary>
internal interface IInstrumentedNode
{
    /// <summary>The node's instrumentation points; null if the build is not instrumented.</summary>
    NodePoints? Points { get; }
}
