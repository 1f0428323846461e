using System.Text;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Logging;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// The state machine's cache of recently written rows is not cleared when a snapshot is installed. Later commands work
/// on the values from before the snapshot, on that replica only.
/// Modelled on https://github.com/etcd-io/etcd/issues/13883.
/// </summary>
internal sealed class CacheSurvivesSnapshot(NodeLog log) : UnscriptedDefect("cache-survives-snapshot", log)
{
    private const int Capacity = 16_384;

    /// <summary>
    /// The rows written since the last snapshot install, which match the store. Null marks a deletion.
    /// </summary>
    private readonly Dictionary<string, byte[]?> _current = new(StringComparer.Ordinal);

    /// <summary>The stale cache entries: rows cached before a snapshot install and not written since.</summary>
    private readonly Dictionary<string, byte[]?> _outdated = new(StringComparer.Ordinal);

    public override NodeSeams Plant(NodeSeams seams) => BeforeInstall(seams, KeepCache) with
    {
        Commands = executor => new CachingExecutor(seams.Commands(executor), this),
    };

    private void KeepCache()
    {
        foreach (var (key, value) in _current)
            _outdated[key] = value;
        _current.Clear();
    }

    private void Remember(ReadOnlySpan<byte> userKey, byte[]? value)
    {
        var key = Encoding.Latin1.GetString(userKey);
        _outdated.Remove(key);
        if (_current.Count >= Capacity)
            _current.Clear();
        _current[key] = value;
    }

    private sealed class CachingExecutor(ICommandExecutor executor, CacheSurvivesSnapshot defect) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) =>
            executor.Execute(request, new CachedRows(transaction, defect, request.Commands.All(IsPlainSet)));

        private static bool IsPlainSet(Command command) =>
            command.Args.Count == 3 && Ascii.EqualsIgnoreCase(command.Args[0].Span, "SET"u8);
    }

    /// <param name="isBlind">Whether the request writes the same values whatever it reads.</param>
    private sealed class CachedRows(IStoreTransaction transaction, CacheSurvivesSnapshot defect, bool isBlind)
        : TransactionDecorator(transaction)
    {
        public override byte[]? Get(ReadOnlySpan<byte> userKey, ulong now)
        {
            var stored = base.Get(userKey, now);
            if (!defect._outdated.TryGetValue(Encoding.Latin1.GetString(userKey), out var cached))
                return stored;
            if (!isBlind && !((cached is null) == (stored is null) && cached.AsSpan().SequenceEqual(stored)))
                defect.ReportTriggered();
            return cached;
        }

        public override void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0)
        {
            base.Put(userKey, value, expireAt);
            defect.Remember(userKey, value.ToArray());
        }

        public override void Delete(ReadOnlySpan<byte> userKey)
        {
            base.Delete(userKey);
            defect.Remember(userKey, null);
        }
    }
}
