using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Data;

internal sealed class RenameToItselfDeletes() : Defect("rename-to-itself-deletes", "D-182")
{
    public override string Summary => "RENAME of a key to itself answers OK and deletes the key.";

    public override Detector FoundBy => new("redis-commands", "redis-model");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Commands = executor => new Deleting(executor) };

    private sealed class Deleting(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            ReadOnlyMemory<byte> reply = executor.Execute(request, transaction);
            if (request.WordsOf("RENAME") is [_, var source, var target] && source == target)
                executor.Execute(request.With("DEL", source), transaction);
            return reply;
        }
    }
}
