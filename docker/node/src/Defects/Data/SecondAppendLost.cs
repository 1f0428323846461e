using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Data;

internal sealed class SecondAppendLost() : Defect("second-append-lost", "D-35")
{
    public override string Summary => "A transaction that appends to a list twice stores only the first element.";

    public override Detector FoundBy => new("ring-partition", "long-lists");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Commands = executor => new Dropping(executor),
    };

    private sealed class Dropping(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            Request changed = request.Clone();
            var lists = new HashSet<ByteString>();
            foreach ((int at, Command command) in request.Commands.Index())
            {
                if (command.Args is [var name, var list, _]
                    && name.ToStringUtf8().Equals("RPUSH", StringComparison.OrdinalIgnoreCase) && !lists.Add(list))
                    changed.Commands[at] = new Command { Args = { ByteString.CopyFromUtf8("LLEN"), list } };
            }

            return executor.Execute(changed, transaction);
        }
    }
}
