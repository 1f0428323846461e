using System.Collections.Concurrent;
using System.Text.Json;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// A durable, append-only JSON Lines log that makes long-running work resumable. A torn last line is discarded on
/// opening.
/// </summary>
internal sealed class Journal<T> : IDisposable
    where T : class
{
    /// <summary>The writer's lock file, separate so that the journal stays readable.</summary>
    private readonly FileStream _lock;
    private readonly FileStream _file;
    private readonly ConcurrentQueue<T> _appended = new();

    /// <exception cref="StoreException">Another process writes it.</exception>
    public Journal(string path)
    {
        try
        {
            _lock = new FileStream($"{path}.lock", FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, bufferSize: 0, FileOptions.DeleteOnClose);
            _file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite);
        }
        catch (IOException exception)
        {
            throw new StoreException($"{path} cannot be opened: {exception.Message} If the same command is already running, wait for it to finish.", exception);
        }

        var text = new byte[_file.Length];
        _file.ReadExactly(text);
        Entries = JournalFile.Parse<T>(text, out var whole);
        _file.SetLength(whole);
        _file.Position = whole;
    }

    /// <summary>The entries that existed when the journal was opened.</summary>
    public IReadOnlyList<T> Entries { get; }

    /// <summary>All entries, including those appended since opening.</summary>
    internal IReadOnlyList<T> All => [.. Entries, .. _appended];

    public void Append(T entry)
    {
        _appended.Enqueue(entry);
        _file.Write([.. JsonSerializer.SerializeToUtf8Bytes(entry, JsonSerializerOptions.Web), (byte)'\n']);
        _file.Flush(flushToDisk: true);
    }

    public void Dispose()
    {
        _file.Dispose();
        _lock.Dispose();
    }
}
