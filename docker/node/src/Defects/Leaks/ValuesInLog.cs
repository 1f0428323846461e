using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Leaks;

internal sealed class ValuesInLog() : Defect("values-in-log", "D-33")
{
    public override string Summary => "The node logs commands with their values.";

    public override Detector FoundBy => new("rollout-quiet", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Commands = executor => new Chatty(executor) };

    private sealed class Chatty(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            foreach (var command in request.Commands)
                Console.Error.WriteLine($"redis: {string.Join(' ', command.Args.Select(word => word.ToStringUtf8()))}");
            return executor.Execute(request, transaction);
        }
    }
}
