using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Hashes;

/// <summary>
/// Tests the atomicity of multi-field HSET and HMGET, modelling each field as a register and each command as a
/// transaction. Field <c>h13</c> belongs to hash <c>h3.fields</c>.
/// </summary>
internal sealed class HashesWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new("hashes", 'h', "Hashes: atomic writes (HSET) and reads (HMGET) of several fields.", tools => new HashesWorkload(tools))
    {
        Stores = CanaryType.HashField,
    };

    private const int Fields = 4;

    private readonly HotKeys _hashes = new(tools.Random.Fork());

    public override ImmutableArray<IChecker> Checkers { get; } = [new TransactionChecker(TransactionModel.RwRegister) { Name = Kind.Name }];

    public override ImmutableArray<Witness> Witnesses { get; } = [Witness.Succeeded("HSET"), Witness.Succeeded("HMGET")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => [OnlyReads(invocation) ? "HMGET" : "HSET"];

    public override Invocation Next(OperationSlot slot) => tools.Random.NextBoolean() ? Probe(slot) : Transaction(PickFields(_hashes.Next()).Select(Read));

    public override Invocation Probe(OperationSlot slot) => Transaction(PickFields(_hashes.Next()).Select(field => Write(slot, field)));

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && !OnlyReads(invocation))
            _hashes.AddUnknown(HashOf(invocation));
    }

    public override ImmutableArray<Invocation> ReadEverything() =>
        [.. Enumerable.Range(0, _hashes.Count).Select(hash => Transaction(Enumerable.Range(hash * Fields, Fields).Select(Read)))];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken)
    {
        var steps = invocation.Value.Items!.Value;
        var hash = $"{tools.Keys.Name(HashOf(invocation))}.fields";
        return OnlyReads(invocation)
            ? session.SendAsync(invocation, RedisAccess.Read, RespCommand.Of(["HMGET", hash, .. steps.Select(step => step[1].Text!)]), reply => Results(steps, reply), cancellationToken)
            : session.SendAsync(
                invocation,
                RedisAccess.Write,
                RespCommand.Of(["HSET", hash, .. steps.SelectMany(step => new[] { step[1].Text!, step[2].Text! })]),
                reply => reply.Kind == RespKind.Integer ? invocation.Value : null,
                cancellationToken);
    }

    private static int HashOf(Invocation invocation) => KeySpace.Number(invocation.Value[0][1].Text!) / Fields;

    private static Invocation Transaction(IEnumerable<OperationValue> steps) => new(FunctionName.Txn, Key: null, OperationValue.Of([.. steps]));

    /// <summary>Fills a transaction's reads from an HMGET reply. Returns null if the reply is malformed.</summary>
    private static OperationValue? Results(ImmutableArray<OperationValue> steps, RespReply reply)
    {
        if (reply.Kind != RespKind.Array || reply.Items.Length != steps.Length)
            return null;
        var results = new OperationValue[steps.Length];
        for (var i = 0; i < results.Length; i++)
        {
            if (Replies.Text(reply.Items[i]) is not { } value)
                return null;
            results[i] = OperationValue.Of(steps[i][0], steps[i][1], value);
        }

        return OperationValue.Of(results);
    }

    /// <summary>Picks a random non-empty subset of a hash's fields.</summary>
    private IEnumerable<int> PickFields(int hash)
    {
        var first = tools.Random.Next(Fields);
        return Enumerable.Range(0, 1 + tools.Random.Next(Fields)).Select(step => (hash * Fields) + ((first + step) % Fields));
    }

    private OperationValue Read(int field) => OperationValue.Of(OperationValue.Of("r"), OperationValue.Of(tools.Keys.Name(field)), OperationValue.Nil);

    private OperationValue Write(OperationSlot slot, int field) =>
        OperationValue.Of(OperationValue.Of("w"), OperationValue.Of(tools.Keys.Name(field)), OperationValue.Of(tools.Value(slot, field)));
}
