using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>Checks Redis commands on a group of keys against their stored rows.</summary>
internal sealed class RedisRowModel : IRowModel
{
    private const long Millisecond = 1_000_000;

    private readonly Dictionary<object, StoredKey> _keys = new(ReferenceEqualityComparer.Instance);
    private readonly NodeClock _clock;
    private readonly long _clocksUntil;
    private readonly PaddingRemover _removePadding;

    /// <exception cref="NotSupportedException">The model does not cover a command.</exception>
    public RedisRowModel(IEnumerable<Call> calls, NodeClock clock, long clocksUntil, PaddingRemover removePadding)
    {
        (_clock, _clocksUntil, _removePadding) = (clock, clocksUntil, removePadding);
        var parsed = calls.Select(call => RedisCall.Parse(call, clocksUntil)).Where(call => call.Matters).ToList();
        if (parsed.Exists(
            call => call.IsMalformed || call.Commands.Any(command => !command.IsCovered || command.IsFlush)))
            throw new NotSupportedException("the model does not cover a command");

        var scans = new ReverseScans(parsed.SelectMany(call => call.Commands));
        Steps =
        [
            .. from call in parsed
               from part in (call.IsTransaction ? [call.Steps] : call.Steps.Select(step => ImmutableArray.Create(step)))
                   .Index()
               select new Request(this, call with { Steps = part.Item, Scans = scans }, part.Index),
        ];
    }

    public IReadOnlyList<ClientStep> Steps { get; }

    public bool HasSeveralGroups { get; init; }

    public StoredKey Read(RowSet rows, string owner) => _keys.GetValueOrDefault(rows[owner])
        ?? (_keys[rows[owner]] = new StoredKey(new RedisRows(rows[owner], _removePadding), _clock.ToRunTime));

    public bool IsInvisible(RowSet before, RowSet after, long time)
    {
        var now = time > _clocksUntil ? TimeRange.Any : new TimeRange(0, time / Millisecond);
        return after.ClientKeys.All(owner => Read(before, owner) is var old && Read(after, owner) is var next
            && (old.IsLegal
                ? next.Holds(old.Entry, now) && (old.Entry is not null || next.Entry?.IsEmptied != false)
                : next.Texts.Order(StringComparer.Ordinal)
                    .SequenceEqual(old.Texts.Order(StringComparer.Ordinal), StringComparer.Ordinal)
                    || (next.Entry is null && old.Deadlines.Exists(deadline => now.Latest >= deadline?.Earliest))));
    }

    private sealed class Request(RedisRowModel model, RedisCall call, int turn) : ClientStep(call.Call, turn)
    {
        private readonly HashSet<string> _owners = [.. call.Commands.SelectMany(RedisKeys.Of)];

        public override bool IsReadOnly { get; } = call.IsReadOnly;

        public override int? Position => call.Steps is [var only] ? only.Position : null;

        public override bool ReportsChange => call.Steps.Any(step =>
            step.Command is { IsReadOnly: false, Name: not "LTRIM" } && RedisReply.ErrorOf(step.Reply) is null
            && step.Reply is { Integer: > 0 } or { Count: > 0 } or { Text: not null });

        public override bool Names(string owner) => _owners.Contains(owner);

        public override StepResult Check(RowSet before, RowSet after, LooseKeys loose) =>
            new RedisStepCheck(model, call, before, after, loose).Run();

        public override IEnumerable<(string Owner, string Name)> ListTriggers(RowSet before) =>
            from owner in _owners
            from name in RedisStepNames.ListTriggers(call, owner, model.Read(before, owner).Entry)
            select (owner, WrongStepsExplanation.NameTrigger(name));

        public override string ToString() => call.IsTransaction
            ? $"{(Call.Function == RedisHistory.Script ? "The script" : "MULTI")} [{string.Join("; ", call.Commands)}]"
            : $"{call.Steps[0].Command}";
    }
}
