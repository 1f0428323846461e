using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>Redis as a sequential specification, for the calls that were added to it.</summary>
internal sealed class RedisModel : IModel<RedisState>
{
    private const int BytesPerCandidate = 512;

    private readonly Dictionary<(string Function, OperationValue Value), RedisCall> _calls = [];

    public string Name => "Redis database";

    public RedisState Initial { get; } = new([Keyspace.Empty]);

    /// <summary>Returns the call as the search and its explanations see it, such as <c>GET [k -> v]</c>.</summary>
    /// <param name="call">A single command or a transaction, all covered by the model.</param>
    /// <param name="isTimed">
    /// Whether keys may expire. The search takes calls with equal values to be interchangeable, so the time then has
    /// to be part of the value.
    /// </param>
    public Call Add(RedisCall call, bool isTimed)
    {
        var function = call.IsTransaction ? call.Call.Function.ToUpperInvariant() : call.Steps[0].Command.Name;
        var parts = call.IsTransaction
            ? call.Steps.Select(step => OperationValue.Of([.. Show(step, skip: 0)]))
            : Show(call.Steps[0], skip: 1);
        if (isTimed)
            parts = parts.Append(OperationValue.Of(FormattableString.Invariant($"@{call.Call.Index}")));
        var value = OperationValue.Of([.. parts]);
        _calls.TryAdd((function, value), call);
        return call.Call with { Function = function, Value = value };

        IEnumerable<OperationValue> Show(RedisStep step, int skip) => step.Command.Words.Skip(skip)
            .Append(call.Call.IsOk ? "->" : "->?")
            .Select(word => OperationValue.Of(word))
            .Concat(call.Call.IsOk ? [step.Reply] : []);
    }

    public bool Step(RedisState state, in Call call, out RedisState next)
    {
        var (parsed, wasAnswered) = (Find(call), call.IsOk);
        next = state;
        foreach (var step in parsed.Steps)
        {
            next = new RedisState(parsed.Run(step.Command, next.Candidates)
                .Where(outcome => !wasAnswered || outcome.Reply.Matches(step.Reply))
                .Select(KeepEmptied));
        }

        return next.Candidates.Count > 0;
    }

    public bool IsReadOnly(in Call call) => Find(call).IsReadOnly;

    public bool IsObservation(in Call call) => true;

    public bool Accepts(in Call call) => _calls.ContainsKey((call.Function, call.Value));

    public long BytesOf(RedisState state) => BytesPerCandidate * state.Candidates.Count;

    /// <summary>
    /// elastickv keeps an emptied list, hash or set as an empty key. The sequential check reports that. Here such a key
    /// may or may not exist, so that the difference does not hide consistency bugs.
    /// </summary>
    private static Keyspace KeepEmptied(Outcome outcome) =>
        outcome.Emptied is { Entry.Type: RedisEntry.List or RedisEntry.Hash or RedisEntry.Set } emptied
            ? outcome.Keyspace.With(emptied.Key, emptied.Entry)
            : outcome.Keyspace;

    private RedisCall Find(in Call call) => _calls[(call.Function, call.Value)];
}
