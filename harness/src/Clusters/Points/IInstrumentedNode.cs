namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>A node whose driver knows points. An internal member of <see cref="INode"/> would break its proxies.</summary>
internal interface IInstrumentedNode
{
    /// <summary>Null unless the build under test is instrumented.</summary>
    NodePoints? Points { get; }
}
