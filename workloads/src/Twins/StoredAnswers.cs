using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>
/// Caches a digest of the baseline build's normalized replies to each request sequence, to avoid resending it. No
/// difference is reported from the cache alone, so a damaged file only costs time.
/// </summary>
internal sealed class StoredAnswers : IStoredOutcomes
{
    private const int EntryBytes = 16, MaxEntries = 250_000;

    private readonly Dictionary<long, long> _earlier = [];
    private readonly ConcurrentDictionary<long, long> _added = [];

    public static StoredAnswers Read(string path)
    {
        var stored = new StoredAnswers();
        try
        {
            using var file = new BinaryReader(File.OpenRead(path));
            for (var left = Math.Min(MaxEntries, file.BaseStream.Length / EntryBytes); left > 0; left--)
                stored._earlier[file.ReadInt64()] = file.ReadInt64();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // Without the cache, the sequences are sent to the baseline again.
        }

        return stored;
    }

    public static long Identify(RequestSequence sequence) => Hash(sequence.Requests
        .Select(row => $"{row.Name} {row.Batch} {row.Connection} {row.Port} {row.Varies} {row.MayFail} {row.Arguments}")
        .Prepend($"{sequence.Table.Protocol}{sequence.Route.Description} {sequence.Route.Ranges}"));

    public bool Has(long sequence) => _earlier.ContainsKey(sequence);

    /// <param name="log">What the cluster logged meanwhile, if that is compared too.</param>
    public bool Matches(long sequence, List<Reply> replies, string log = "") =>
        _earlier[sequence] == Hash(replies, log);

    public void Add(long sequence, List<Reply> replies, string log = "") => _added[sequence] = Hash(replies, log);

    /// <summary>Saves the cache atomically. Returns false on an I/O or access error.</summary>
    public bool TryWrite(string path)
    {
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            AtomicFile.Write(path, stream =>
            {
                using var file = new BinaryWriter(stream);
                foreach (var (sequence, replies) in _added.UnionBy(_earlier, one => one.Key).Take(MaxEntries))
                {
                    file.Write(sequence);
                    file.Write(replies);
                }
            });
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    bool IStoredOutcomes.Has(string life) => Has(Hash([life]));

    bool IStoredOutcomes.Matches(string life, string outcome) => _earlier[Hash([life])] == Hash([outcome]);

    void IStoredOutcomes.Add(string life, string outcome) => _added[Hash([life])] = Hash([outcome]);

    private static long Hash(List<Reply> replies, string log) => Hash(replies.Select(reply => reply.Text).Append(log));

    private static long Hash(IEnumerable<string> lines) =>
        BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))));
}
