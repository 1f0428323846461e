using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Data;

internal sealed class AppendRepeated() : Defect("append-repeated", "D-181")
{
    public override string Summary => "RPUSH occasionally appends an element twice.";

    public override Detector FoundBy => new("lists-scripts-expiry", "list-append");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Commands = executor => new RepeatingExecutor(executor) };

    private sealed class RepeatingExecutor(ICommandExecutor executor) : ICommandExecutor
    {
        /// <summary>One append in this many is repeated, chosen by commit timestamp so that replicas agree.</summary>
        private const ulong Every = 11;

        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            if (transaction.CommitTimestamp % Every == 0 && request.Commands.Any(command => command.Args[0].ToStringUtf8().Equals("RPUSH", StringComparison.OrdinalIgnoreCase)))
                executor.Execute(request, transaction);
            return executor.Execute(request, transaction);
        }
    }
}
