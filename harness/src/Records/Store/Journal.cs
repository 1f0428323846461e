using System.Collections.Concurrent;
using System.Text.Json;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>
/// What long work has got done: a line of JSON for each part, on disk before the next begins. A line that broke off with a killed suite is no line.
/// </summary>
/// <typeparam name="T">What is kept of a part.</typeparam>
public sealed class Journal<T> : IDisposable
    where T : class
{
    /// <summary>Held by whoever writes. The journal itself may be read meanwhile.</summary>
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

    /// <summary>What was recorded before it was opened.</summary>
    public IReadOnlyList<T> Entries { get; }

    /// <summary>The same with what was appended since.</summary>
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
