using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Counters;

/// <summary>
/// Increments shared counters with INCR. Each reply contains the new value, which exposes lost and duplicated
/// increments.
/// </summary>
internal sealed class CountersWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new("counters", 'c', "Counters that all clients increment (INCR) and read (GET).", tools => new CountersWorkload(tools));

    private const double RacingIncrements = 0.3;

    private readonly HotKeys _keys = new(tools.Random.Fork());

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "counter")];

    public override ImmutableArray<Witness> Witnesses { get; } = [Witness.Succeeded("INCR"), Witness.Succeeded("GET")];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => [OnlyReads(invocation) ? "GET" : "INCR"];

    public override Invocation Next(OperationSlot slot) => tools.Random.NextBoolean() ? Probe(slot) : Read(_keys.Next());

    public override Invocation Probe(OperationSlot slot) => new(FunctionName.Incr, tools.Keys.Name(_keys.Next()), OperationValue.Nil);

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && invocation.Function == FunctionName.Incr)
            _keys.AddUnknown(KeySpace.Number(invocation.Key!));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(Read)];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) => invocation.Function switch
    {
        FunctionName.Read => session.SendAsync(invocation, RedisAccess.Read, RespCommand.Of("GET", invocation.Key!), Sum, cancellationToken),
        FunctionName.Incr => session.SendAsync(invocation, RedisAccess.Write, RespCommand.Of("INCR", invocation.Key!), Replies.Number, cancellationToken),
        _ => throw Unknown(invocation),
    };

    internal override double RaceShare(Invocation invocation) => OnlyReads(invocation) ? 0 : RacingIncrements;

    private Invocation Read(int key) => new(FunctionName.Read, tools.Keys.Name(key), OperationValue.Nil);

    /// <summary>
    /// Parses a counter's value. Non-numeric text is returned unchanged, so that the checker rejects it.
    /// </summary>
    private static OperationValue? Sum(RespReply reply) =>
        reply.Kind == RespKind.Bulk && long.TryParse(reply.Text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var sum) ? OperationValue.Of(sum) : Replies.Text(reply);
}
