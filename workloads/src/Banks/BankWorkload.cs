using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Banks;

/// <summary>
/// Jepsen's bank workload on Redis: scripts transfer money, and transactions read all accounts. Each account is a
/// string with its balance and the last transfer's canary; a missing key has the opening balance.
/// </summary>
internal sealed class BankWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new(
        "bank",
        'b',
        "Bank transfers in scripts (EVAL), with all balances read in one transaction (MULTI, GET, EXEC).",
        tools => new BankWorkload(tools))
    {
        NeedsPlainKeys = true,
    };

    private const int Accounts = 6;
    private const int OpeningBalance = 100;
    private const int MaxAmount = 20;

    /// <summary>The Lua transfer script. Returns 0 without writing if funds are insufficient.</summary>
    private const string Transfer = """
        local function balance(key) return tonumber(string.match(redis.call('GET', key) or ARGV[2], '^%-?%d+')) end
        local amount, from, to = tonumber(ARGV[1]), balance(KEYS[1]), balance(KEYS[2])
        if from < amount then return 0 end
        redis.call('SET', KEYS[1], (from - amount) .. ' ' .. ARGV[3])
        redis.call('SET', KEYS[2], (to + amount) .. ' ' .. ARGV[4])
        return 1
        """;

    private readonly string _bank = $"{Kind.Letter}";

    public override ImmutableArray<IChecker> Checkers { get; } =
        [new ModelChecker(Kind.Name, "bank-balances") { Initial = OpeningBalance }];

    public override ImmutableArray<Witness> Witnesses { get; } = [Witness.Succeeded("EVAL"), Witness.Succeeded("EXEC", "MULTI", "GET")];

    public override ImmutableArray<RespCommand> Needs => [RespCommand.Of("EVAL", "return 1", "0")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => OnlyReads(invocation) ? ["EXEC", "MULTI", "GET"] : ["EVAL"];

    public override Invocation Next(OperationSlot slot) => tools.Random.NextBoolean() ? Probe(slot) : Read();

    public override Invocation Probe(OperationSlot slot)
    {
        var from = tools.Random.Next(Accounts);
        var to = (from + 1 + tools.Random.Next(Accounts - 1)) % Accounts;
        return new Invocation(FunctionName.Transfer, _bank, OperationValue.Of(
            OperationValue.Of(tools.Keys.Name(from)),
            OperationValue.Of(tools.Keys.Name(to)),
            OperationValue.Of(1 + tools.Random.Next(MaxAmount)),
            OperationValue.Of(tools.Value(slot, from)),
            OperationValue.Of(tools.Value(slot, to))));
    }

    public override bool IsPlainRead(Invocation invocation) => false;

    public override ImmutableArray<Invocation> ReadEverything() => [Read()];

    public override IEnumerable<(string? Key, OperationValue Value)> Written(string? key, string function, OperationValue value) =>
        function == FunctionName.Transfer ? [(value[0].Text, value[3]), (value[1].Text, value[4])] : [];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) => invocation.Function switch
    {
        FunctionName.Read => session.TransactAsync(
            invocation, RedisAccess.Read, [.. Enumerable.Range(0, Accounts).Select(account => RespCommand.Of("GET", tools.Keys.Name(account)))], Balances, cancellationToken),
        FunctionName.Transfer => TransferAsync(session, invocation, cancellationToken),
        _ => throw Unknown(invocation),
    };

    private protected override ImmutableArray<string> ListImpliedKeys(Invocation invocation) =>
        OnlyReads(invocation) ? [.. Enumerable.Range(0, Accounts).Select(account => tools.Keys.Name(account))] : [];

    private static async Task<Completion> TransferAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken)
    {
        var value = invocation.Value;
        var script = RespCommand.Of(
            "EVAL", Transfer, "2", value[0].Text!, value[1].Text!, value[2].ToString(), OpeningBalance.ToString(CultureInfo.InvariantCulture), value[3].Text!, value[4].Text!);
        var completion = await session.SendAsync(invocation, RedisAccess.Write, script, Replies.Number, cancellationToken);
        return completion switch
        {
            { Type: OperationType.Ok, Value.Integer: 1 } => completion with { Value = value },
            { Type: OperationType.Ok, Value.Integer: 0 } =>
                Completion.Failed(Failure.Declined, value, OwnWords.NotEnoughMoney),
            { Type: OperationType.Ok } =>
                Completion.Unknown(Failure.WrongReply, value, $"EVAL was answered with {completion.Value}"),
            _ => completion,
        };
    }

    private Invocation Read() => new(FunctionName.Read, _bank, OperationValue.Nil);

    private OperationValue? Balances(RespReply replies)
    {
        var balances = new OperationValue[replies.Items.Length];
        for (var account = 0; account < balances.Length; account++)
        {
            if (Replies.Text(replies.Items[account]) is not { } held)
                return null;
            balances[account] = OperationValue.Of(OperationValue.Of(tools.Keys.Name(account)), Balance(held));
        }

        return OperationValue.Of(balances);
    }

    /// <summary>
    /// Parses an account's balance. Non-numeric text is returned unchanged, so that the checker rejects it.
    /// </summary>
    private static OperationValue Balance(OperationValue held)
    {
        if (held.Text is not { } text)
            return OperationValue.Of(OpeningBalance);
        return long.TryParse(text.Split(' ')[0], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var balance) ? OperationValue.Of(balance) : held;
    }
}
