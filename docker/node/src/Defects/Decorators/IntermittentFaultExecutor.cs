using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>
/// Executes some requests for an operation in a faulty transaction, chosen by commit timestamp so that replicas agree.
/// </summary>
/// <param name="operation">A Redis command, or another protocol's operation name.</param>
/// <param name="wrong">Wraps a transaction with the fault.</param>
/// <param name="every">One in this many requests is affected. Use less for rare operations.</param>
internal sealed class IntermittentFaultExecutor(ICommandExecutor executor, string operation, Func<IStoreTransaction, IStoreTransaction> wrong, ulong every = 7) : ICommandExecutor
{
    public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
    {
        var isConcerned = transaction.CommitTimestamp % every == 0 && request.Commands is [{ Args: var words }] && words.Take(2).Any(IsOperation);
        return executor.Execute(request, isConcerned ? wrong(transaction) : transaction);
    }

    private bool IsOperation(ByteString word) => word.ToStringUtf8().Equals(operation, StringComparison.OrdinalIgnoreCase);
}
