using System.Collections.Immutable;
using System.Globalization;
using System.Runtime.ExceptionServices;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>
/// What one command has planned and seen. Records are only ever added, and <see cref="Ledger"/> decides from them.
/// This class is thread-safe.
/// </summary>
internal sealed class CommandJournal : IDisposable
{
    private readonly List<JournalRecord> _records;
    private readonly Lock _lock = new();
    private FileStream? _file;
    private string _folder = "";
    private Exception? _failure;
    private int _trials;

    /// <param name="command">The arguments of the command.</param>
    public CommandJournal(ImmutableArray<string> command)
    {
        var time = DateTime.UtcNow.ToString(RunFolder.TimeFormat, CultureInfo.InvariantCulture);
        var id = $"{time}-{RandomNumberGenerator.GetHexString(6, lowercase: true)}";
        _records = [new JournalRecord.Began(JournalFiles.CurrentVersion, id, command)];
    }

    /// <summary>Whether the command wants its nodes to fail, as one that shrinks or bisects does.</summary>
    public bool ExpectsHarm { get; set; }

    /// <summary>Is cancelled by a second signal. Until then, runs that were cut short are still checked.</summary>
    public CancellationToken Abandon { get; init; }

    /// <summary>
    /// Returns the id of the listed bug that a sighting is, if the build has that bug; otherwise null.
    /// </summary>
    public Func<JournalRecord.Sighting, CancellationToken, Task<string?>>? FindListed { get; set; }

    /// <summary>The journals of the commands that this one resumes.</summary>
    public List<StoredJournal> Earlier { get; set; } = [];

    public OpenSightings Open => OpenSightings.Find([.. Earlier, Stored]);

    public StoredJournal Stored
    {
        get
        {
            lock (_lock)
                return new(_folder, [.. _records]);
        }
    }

    public int NumberTrial() => Interlocked.Increment(ref _trials);

    /// <summary>Writes the records so far to a file in a folder, and each later one as it is added.</summary>
    public void KeepIn(string folder)
    {
        lock (_lock)
        {
            CloseFile();
            _folder = Directory.CreateDirectory(folder).FullName;
            _file = JsonLinesWriter<JournalRecord>.CreateFile(JournalFiles.Locate(Stored));
            _records.ForEach(Write);
        }
    }

    /// <summary>Never throws, since it is called while nodes are stopped. <see cref="Flush"/> does.</summary>
    public void Add(JournalRecord record)
    {
        lock (_lock)
        {
            _records.Add(record);
            Write(record);
        }
    }

    /// <summary>Makes the records durable.</summary>
    /// <exception cref="IOException">One of them could not be written.</exception>
    public void Flush()
    {
        lock (_lock)
        {
            if (_failure is not null)
                ExceptionDispatchInfo.Throw(_failure);
            _file?.Flush(flushToDisk: true);
        }
    }

    /// <summary>Records which of the sightings that no trial has judged are listed bugs.</summary>
    public async Task NameListedAsync(CancellationToken stop)
    {
        foreach (var sighting in FindListed is null ? [] : Open.All)
        {
            if (await FindListed!(sighting, stop) is { } issue)
                Add(new JournalRecord.Listed(sighting.Key, issue));
        }
    }

    public void Dispose()
    {
        lock (_lock)
            CloseFile();
    }

    private void Write(JournalRecord record) => Try(file =>
    {
        file.Write(JournalFiles.Format(record));
        if (record is JournalRecord.Sighting { Kind: not SightingKind.Exit })
            file.Flush(flushToDisk: true);
    });

    private void CloseFile()
    {
        _file?.Dispose();
        Try(file => JournalFiles.Compress(file.Name));
        _file = null;
    }

    /// <summary>After a failure, the file stays as it is. It then lacks its end, and cannot pass.</summary>
    private void Try(Action<FileStream> write)
    {
        try
        {
            if (_file is not null && _failure is null)
                write(_file);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _failure = failure;
        }
    }
}
