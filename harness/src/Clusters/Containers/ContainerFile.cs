using System.Formats.Tar;
using Elastickv.Jepsen.Harness.Clusters.Engine;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// A cached reader for a small, frequently polled container file. Docker starts a process for each archive download, so
/// the file is reread only when its size or modification time changes.
/// </summary>
internal sealed class ContainerFile(EngineClient engine, string path, TimeProvider time)
{
    private const int MaxLength = 16 << 20;
    private const int Tries = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    private volatile Copy? _last;

    /// <summary>
    /// Returns the file's contents, or null if it is missing. Retries if a concurrent replacement breaks the download.
    /// </summary>
    public Task<byte[]?> ReadAsync(string container, CancellationToken cancellationToken) => Repeat.TryAsync(
        stop => ReadIfChangedAsync(container, stop),
        failure => failure is InvalidDataException or IOException or HttpRequestException, Tries, Pause, time, cancellationToken);

    /// <summary>Invalidates the cache, since a replacement file may have the same size and modification time.</summary>
    public void Invalidate() => _last = null;

    private async Task<byte[]?> ReadIfChangedAsync(string container, CancellationToken cancellationToken)
    {
        // The stamp first: what is read after it may be newer, and is then read once more.
        if (await engine.Containers.StampAsync(container, path, cancellationToken) is not { } stamp)
            return null;
        if (_last is { } last && last.Container == container && last.Stamp == stamp)
            return last.Content;
        byte[]? content = null;
        if (!await engine.Containers.ReadArchiveAsync(container, path, async archive => content = await FirstAsync(archive, cancellationToken), cancellationToken))
            return null;
        _last = new Copy(container, stamp, content);
        return content;
    }

    private static async Task<byte[]?> FirstAsync(Stream archive, CancellationToken cancellationToken)
    {
        await using var tar = new TarReader(archive, leaveOpen: true);
        if (await tar.GetNextEntryAsync(copyData: false, cancellationToken) is not { Length: <= MaxLength } entry)
            return null;
        using var content = new MemoryStream();
        if (entry.DataStream is { } data)
            await data.CopyToAsync(content, cancellationToken);
        return content.ToArray();
    }

    private sealed record Copy(string Container, FileStamp Stamp, byte[]? Content);
}
