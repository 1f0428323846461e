namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>
/// A node that exposes instrumentation points. Separate from <see cref="INode"/>, because an internal member there
/// would break dynamic proxies.
/// </summary>
internal interface IInstrumentedNode
{
    /// <summary>The node's instrumentation points; null if the build is not instrumented.</summary>
    NodePoints? Points { get; }
}
