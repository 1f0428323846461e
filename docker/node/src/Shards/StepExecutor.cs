using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Shards;

/// <summary>Applies cross-group transaction steps, and delegates ordinary commands.</summary>
internal sealed class StepExecutor(ICommandExecutor commands) : ICommandExecutor
{
    public static bool Succeeded(object? reply) => reply is ReadOnlyMemory<byte> { Span: [1] };

    public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) => request.Step is { } step
        ? new[] { ShardRules.Apply(step, (MvccTransaction)transaction) ? (byte)1 : (byte)0 }
        : commands.Execute(request, transaction);
}
