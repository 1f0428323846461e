using System.Buffers.Binary;
using System.Collections.Immutable;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>Reads and writes a folder's journals: <c>journal-ID.jsonl</c>, compressed once its command ends.</summary>
internal static class JournalFiles
{
    public const int CurrentVersion = 1;

    private const string Pattern = "journal-*.jsonl*", Compressed = ".gz";

    private static readonly JsonSerializerOptions Writing = JournalJson.Create([]);

    public static string Locate(StoredJournal journal) =>
        Path.Combine(journal.Folder, $"journal-{journal.Head.Id}.jsonl");

    public static bool AreIn(string folder) => List(folder) is not [];

    public static byte[] Format(JournalRecord record) =>
        [.. JsonSerializer.SerializeToUtf8Bytes(record, Writing), (byte)'\n'];

    public static void Compress(string path)
    {
        using (var plain = File.OpenRead(path))
            WriteCompressed(path, plain.CopyTo);
        File.Delete(path);
    }

    public static void Write(StoredJournal journal) => WriteCompressed(Locate(journal), file =>
    {
        foreach (var record in journal.Records)
            file.Write(Format(record));
    });

    /// <summary>Deletes the journals of a folder that each command fills anew.</summary>
    public static void Clear(string folder) => List(folder).ForEach(File.Delete);

    /// <summary>Returns the journals in the order of time, even while one is written.</summary>
    /// <exception cref="StoreException">One is damaged, or a later release has written it.</exception>
    public static List<StoredJournal> Read(string folder, ImmutableArray<Fault> faults)
    {
        var options = JournalJson.Create(faults);
        return [.. List(folder).Select(ReadFile).Where(journal => !journal.Records.IsEmpty)];

        StoredJournal ReadFile(string path)
        {
            try
            {
                return new(Path.GetFullPath(folder), [.. Parse(Unpack(path), options)]);
            }
            catch (Exception failure) when (ShardSearch.IsReadFailure(failure)
                || failure is InvalidDataException or NotSupportedException or MalformedInputException or PlanException)
            {
                throw new StoreException(
                    $"cannot read {path}: {failure.Message.TrimEnd('.')}. Copy it again, or repeat its command in "
                    + "another store.",
                    failure);
            }
        }
    }

    /// <summary>Lists the folders of a campaign's runs, without reading their plans.</summary>
    /// <exception cref="JsonException">A journal is damaged.</exception>
    public static IEnumerable<string?> ListBegunRuns(string folder) =>
        from path in List(folder)
        from line in Encoding.UTF8.GetString(Unpack(path)).Split('\n').SkipLast(1)
        where line.StartsWith("{\"record\":\"run-start\"", StringComparison.Ordinal)
        select JsonElement.Parse(line).GetProperty("folder").GetString();

    /// <summary>Leaves out a last line that a kill has cut short.</summary>
    internal static List<JournalRecord> Parse(ReadOnlySpan<byte> text, JsonSerializerOptions options)
    {
        var records = new List<JournalRecord>();
        for (int end; (end = text.IndexOf((byte)'\n')) >= 0; text = text[(end + 1)..])
        {
            records.Add(StoredJson.Parse<JournalRecord>(text[..end], options));
            if (records[0] is not JournalRecord.Began { Version: <= CurrentVersion } head
                || head.Id != Path.GetFileName(head.Id))
                throw new JsonException("it is no journal, or a newer suite wrote it");
        }

        return records;
    }

    private static byte[] Unpack(string path)
    {
        var bytes = File.ReadAllBytes(path);
        if (!path.EndsWith(Compressed, StringComparison.Ordinal))
            return bytes;
        using var source = new GZipStream(new MemoryStream(bytes), CompressionMode.Decompress);
        using var text = new MemoryStream();
        source.CopyTo(text);

        // The stream accepts a file that is cut short. A whole one ends with its length.
        return bytes is [.., _, _, _, _] && BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(^4)) == text.Length
            ? text.ToArray()
            : throw new JsonException("it is cut short");
    }

    private static List<string> List(string folder) =>
        Directory.Exists(folder) ? [.. Directory.GetFiles(folder, Pattern).Order(StringComparer.Ordinal)] : [];

    private static void WriteCompressed(string path, Action<Stream> write) =>
        AtomicFile.Write(path + Compressed, file =>
        {
            using var packed = new GZipStream(file, CompressionLevel.Fastest);
            write(packed);
        });
}
