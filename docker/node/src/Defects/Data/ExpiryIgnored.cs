using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Data;

internal sealed class ExpiryIgnored() : Defect("expiry-ignored", "D-36")
{
    private const int PlainSet = 3;

    public override string Summary => "SET ignores its TTL, so keys never expire.";

    public override Detector FoundBy => new("lists-scripts-expiry", "expiry");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Commands = executor => new Timeless(executor) };

    private sealed class Timeless(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            var timeless = request.Clone();
            foreach (var words in timeless.Commands.Select(command => command.Args).Where(words => words.Count > PlainSet && words[0].ToStringUtf8().Equals("SET", StringComparison.OrdinalIgnoreCase)))
            {
                while (words.Count > PlainSet)
                    words.RemoveAt(PlainSet);
            }

            return executor.Execute(timeless, transaction);
        }
    }
}
