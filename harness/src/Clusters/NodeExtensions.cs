using Elastickv.Jepsen.Harness.Clusters.Points;

namespace Elastickv.Jepsen.Harness.Clusters;

internal static class NodeExtensions
{
    extension(INode node)
    {
        /// <inheritdoc cref="IInstrumentedNode.Points"/>
        public NodePoints? Points => (node as IInstrumentedNode)?.Points;
    }
}
