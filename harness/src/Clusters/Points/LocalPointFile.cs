namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>
/// The instrumentation point file of a local process. Linux keeps file writes coherent with the node's mapping.
/// </summary>
internal sealed class LocalPointFile(string path) : IPointFile
{
    public async Task<byte[]> ExchangeAsync(
        IReadOnlyList<(int Word, byte Value)> changes, CancellationToken cancellationToken)
    {
        using var file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        var content = new byte[RandomAccess.GetLength(file)];
        await RandomAccess.ReadAsync(file, content, 0, cancellationToken);
        foreach (var (word, value) in changes)
        {
            await RandomAccess.WriteAsync(
                file, new byte[] { value, 0, 0, 0 }, word * PointProtocol.WordSize, CancellationToken.None);
        }

        return content;
    }
}
