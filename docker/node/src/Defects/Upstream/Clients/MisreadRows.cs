using System.Text;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>Base class of defects that hide some of a key's rows from a command outside a transaction.</summary>
internal abstract class MisreadRows(string name) : Plantable(name)
{
    public override IEnumerable<string> Wraps => [nameof(ClientSeams.RowsOfRead)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Commands = executor => new Executor(executor, this),
        Protocols = seams.Protocols with
        {
            RowsOfRead = (words, store) => words.Count > 1
                ? Show(Normalize(words[0]), words[1], seams.Protocols.RowsOfRead(words, store))
                : store,
        },
    };

    /// <summary>Returns the view of the store that this command gets for this key.</summary>
    protected abstract IStoreReader Show(string command, ReadOnlySpan<byte> key, IStoreReader store);

    /// <summary>Executes a request that goes through the log or a coordinator.</summary>
    protected virtual ReadOnlyMemory<byte> Execute(
        ICommandExecutor executor, Request request, IStoreTransaction rows) =>
        executor.Execute(
            request,
            request is { Multi: false, Commands: [{ Args: [var command, var key, ..] }] }
            && Show(Normalize(command.Span), key.Span, rows) is var shown && shown != rows
                ? new Shown(rows, shown)
                : rows);

    private static string Normalize(ReadOnlySpan<byte> command) => Encoding.ASCII.GetString(command).ToUpperInvariant();

    private sealed class Executor(ICommandExecutor executor, MisreadRows defect) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) =>
            defect.Execute(executor, request, transaction);
    }

    private sealed class Shown(IStoreTransaction transaction, IStoreReader shown) : TransactionDecorator(transaction)
    {
        public override byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) => shown.Get(userKey, now);

        public override IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now) =>
            shown.Scan(prefix, now);
    }
}
