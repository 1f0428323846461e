namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>The memory-mapped file that controls one node's instrumentation points.</summary>
internal interface IPointFile
{
    /// <summary>Reads the whole file, and then sets some of its words, in order.</summary>
    Task<byte[]> ExchangeAsync(IReadOnlyList<(int Word, byte Value)> changes, CancellationToken cancellationToken);
}
