namespace Elastickv.Jepsen.Harness.Clusters.Points;

/// <summary>The file of a node that is a process of this machine. Linux keeps writes and mappings coherent.</summary>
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
