using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Redis;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Consistency.Redis.Data;
using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Consistency.StoredValues;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>
/// Runs a Redis command, transaction or script on the stored state, and compares the replies and resulting rows. Keys
/// affected by a known bug are checked only with <see cref="HeldValues"/> and <see cref="SentValues"/>.
/// </summary>
internal sealed class RedisStepCheck(RedisRowModel model, RedisCall call, RowSet before, RowSet after, LooseKeys loose)
{
    private const int MaxPaths = 64;

    private readonly List<string> _keys =
        [.. call.Commands.SelectMany(command => command.Keys).Distinct(StringComparer.Ordinal)];

    /// <summary>
    /// The keys that cannot be checked exactly: those affected by a known bug, and those written together with one.
    /// </summary>
    private readonly HashSet<string> _uncertain = new(StringComparer.Ordinal);
    private readonly List<int> _wrong = [];

    private HeldValues Held => field ??= new HeldValues(
        call,
        [.. loose.Views.Prepend(before).Select(rows => _keys.ConvertAll(key => Read(rows, key)))],
        call.Commands.Any(RenamesVanishedString) ? [""] : []);

    public StepResult Run()
    {
        _uncertain.UnionWith(_keys.Where(key => IsLoose(key) || !Old(key).IsLegal));
        List<Path> paths = [new([_keys.Aggregate(Keyspace.Empty, (all, key) => all.With(key, Old(key).Entry))], [])];
        for (var at = 0; at < call.Steps.Length; at++)
            paths = RunCommand(paths, at);

        // The paths on which a key has expired come last. A deviation that the replies prove may leave any rows.
        var path = paths.Find(one => _keys.TrueForAll(key => IsStored(one, key)))
            ?? paths.FindLast(one => one.Deviations.Length == paths[0].Deviations.Length)!;
        var wrongKeys = _keys.FindAll(key => !IsStored(path, key));
        var wrongKey = wrongKeys.Find(StoresUnknown) ?? (path.Deviations.IsEmpty ? wrongKeys.FirstOrDefault() : null);
        var changesOther = after.ClientKeys.Except(_keys.Select(RedisKeys.ToOwner), StringComparer.Ordinal)
            .Any(owner => after[owner] != before[owner] && !loose.Owners.Contains(owner));
        return new StepResult
        {
            Fault = changesOther
                ? new WrongStep(null, StepEffects.Unrequested, () => "It changed a key that it does not name.")
                : _wrong.FindAll(at => !Held.Allows(call.Steps[at])) is [var invented, ..] ? BlameReply(path, invented)
                : wrongKey is not null && (_wrong.Count == 0 || after != before) ? Refine(BlameRows(path, wrongKey))
                : _wrong is [var first, ..] ? BlameReply(path, first)
                : null,
            WrongReplies = [.. _wrong],
            HasWrongRows = changesOther || wrongKey is not null,
            LeavesOtherRows = wrongKey is null && wrongKeys.Count > 0,
            IsApproximate = _uncertain.Count > 0,
            Deviations = path.Deviations,
        };

        // A list's items are found by a scan, which can go to another group than the one that holds them.
        WrongStep Refine(WrongStep fault) => model.HasSeveralGroups && _wrong.Count == 0
            && paths.Exists(one => _keys.TrueForAll(key => IsStored(one, key) || KeepsOnlyItems(one, key)))
                ? fault with { Request = $"{fault.Request} with several groups", Effect = StepEffects.OldRows }
                : fault;
    }

    private StoredKey Read(RowSet rows, string key) => model.Read(rows, RedisKeys.ToOwner(key));

    private StoredKey Old(string key) => Read(before, key);

    private StoredKey New(string key) => Read(after, key);

    private bool IsLoose(string key) => loose.Owners.Contains(RedisKeys.ToOwner(key));

    /// <summary>
    /// Checks whether a race can have removed the string that a RENAME moves, between the lookups of its type and its
    /// value. elastickv then moves an empty string (adapter/redis_lua_context.go:1512).
    /// </summary>
    private bool RenamesVanishedString(RedisCommand command) =>
        command is { Name: "RENAME", Keys: [var source, _] } && IsLoose(source)
        && loose.Views.DistinctBy(rows => Read(rows, source).Entry?.Type == RedisEntry.Text).Skip(1).Any();

    /// <summary>
    /// Returns an acknowledged element that is neither stored afterwards nor present in a concurrent state, or null.
    /// </summary>
    private string? FindMissing(string key) =>
        SentValues.FindMissing(call, key, loose.Views.Append(after).SelectMany(rows => Read(rows, key).Values));

    /// <summary>
    /// Checks a key's stored expiry time. Always true in a race, where another request may have set it.
    /// </summary>
    private bool HasRightDeadline(string key) =>
        loose.Views.Count > 0 || SentValues.HasRightDeadline(call, key, New(key), _keys.Select(Old));

    private bool StoresUnknown(string key) => !New(key).Texts.All(Held.Includes);

    private bool IsStored(Path path, string key) => _uncertain.Contains(key)
        ? !StoresUnknown(key) && FindMissing(key) is null && HasRightDeadline(key)
        : New(key).Holds(path.States[^1][key], call.Time);

    /// <summary>Checks whether a list was removed or replaced, and all is right but that its old items stay.</summary>
    private bool KeepsOnlyItems(Path path, string key)
    {
        var owner = RedisKeys.ToOwner(key);
        var kept = before[owner].Where(row => after[owner].GetValueOrDefault(row.Key) == row.Value)
            .Select(row => new Mutation(row.Key, Value: null))
            .ToLookup(row => RowName.Of(row).Family);
        return kept.Contains(RowFamily.ListItem) && !kept.Contains(RowFamily.Header) && !kept.Contains(RowFamily.Size)
            && Read(after.With(kept[RowFamily.ListItem]), key).Holds(path.States[^1][key], call.Time);
    }

    private List<Path> RunCommand(List<Path> paths, int at)
    {
        var step = new CommandStep(call, at) { IsShared = true };
        if (step.Command.Keys.Any(_uncertain.Contains))
        {
            if (call.Call.IsOk && !FitsDamagedKey(step, at))
                _wrong.Add(at);
            var deletes = !call.IsTransaction && step.Command.Name == "DEL" && call.Steps[at].Reply.IsNumber;
            _uncertain.UnionWith(step.IsReadOnly || deletes ? [] : step.Command.Keys);
            return paths.ConvertAll(
                path => path with { States = path.States.Add(deletes ? Keyspace.Empty : path.States[^1]) });
        }

        if (Follow(call.Call.IsOk) is [_, ..] right)
            return right;
        _wrong.Add(at);
        return Follow(isAnswered: false);

        List<Path> Follow(bool isAnswered) =>
        [
            .. paths
                .SelectMany(
                    path => step.Run(path.States[^1], isAnswered, _ => true),
                    (path, next) => new Path(path.States.Add(next.Contents), path.Deviations.AddRange(next.Deviations)))
                .OrderBy(path => path.Deviations.Length)
                .DistinctBy(path => path.States[^1])
                .Take(MaxPaths),
        ];
    }

    /// <summary>
    /// Checks whether a reply is plausible for a key that a known bug damaged. If the rows are intact, a standalone
    /// read must match one of the key's stored values and expiry times.
    /// </summary>
    private bool FitsDamagedKey(CommandStep step, int at)
    {
        if (loose.Views.Count > 0 && step.Command.Keys is [var raced] && IsLoose(raced))
            return Held.Allows(call.Steps[at]) && FitsRace(step, at, raced);
        if (call.IsTransaction || !step.IsReadOnly || step.Command.Keys is not [var name])
            return Held.Allows(call.Steps[at]);
        var key = Old(name);
        if (step.Command.Name is "LLEN" or "HLEN" or "SCARD" or "ZCARD" or "XLEN"
            && call.Steps[at].Reply.Integer is > 0 and var length)
        {
            return key.Values.Exists(value => value.Entry.Type == step.Command.Type
                && (length == value.Count || length == value.Length || (value.HasOddHeader && length < value.Count)));
        }

        if (key.Values.Count == 0 || key.Values.Exists(IsAmbiguous))
            return Held.Allows(call.Steps[at]);
        return key.Values.SelectMany(_ => key.Deadlines, (value, deadline) => value.Entry with { Expiry = deadline })
            .Any(entry => step.Run(Keyspace.Empty.With(name, entry), isAnswered: true, _ => true).Any());

        // A list or stream is read through its header. Elsewhere a wrong length only spoils what is counted.
        bool IsAmbiguous(StoredValue value) => !value.IsIntact
            && (value.Strays.Count > 0 || value.Length <= 0 || call.Steps[at].Reply.IsNumber
                || value.Entry.Type is RedisEntry.List or RedisEntry.Stream);
    }

    /// <summary>
    /// Checks whether a reply is plausible during a race: a count may not exceed that of every concurrent state, and a
    /// string must match one state exactly.
    /// </summary>
    private bool FitsRace(CommandStep step, int at, string key)
    {
        var (views, reply) = (loose.Views.ConvertAll(rows => Read(rows, key)), call.Steps[at].Reply);
        if (call.Commands.Take(at).Any(earlier => earlier.Keys.Contains(key)) || step.Command.Type is null
            || views.Exists(view => view.Values.Exists(value => value.Length > value.Count || value.Strays.Count > 0)))
            return true;
        var held = views.SelectMany(view => view.Values, (_, value) => Keyspace.Empty.With(key, value.Entry)).ToList();
        return held.Exists(contents => step.Run(contents, isAnswered: true, _ => true).Any())
            || (!views.TrueForAll(view => view is { IsLegal: true, Entry: { Type: RedisEntry.Text, Expiry: null } })
                && (!reply.IsNumber
                    || held.Append(Keyspace.Empty).Any(one => step.Expect(one).Reply.Value.Integer >= reply.Integer)));
    }

    private WrongStep BlameReply(Path path, int at)
    {
        var step = new CommandStep(call, at) { IsShared = true };
        var key = step.Command.Keys.FirstOrDefault() ?? "";
        var effect = !Held.Allows(call.Steps[at]) ? StepEffects.Invented
            : after == before && step.Expect(Keyspace.Empty).Reply.Matches(call.Steps[at].Reply) ? StepEffects.NotFound
            : StepEffects.WrongReply;
        return new WrongStep(NameRequest(path, at, key), effect, () => (_uncertain.Contains(key)
            ? $"{step.Command} returned {RedisReply.Describe(call.Steps[at].Reply)}."
            : step.Describe(path.States[at]).Message) + $" The store held {Old(key)}.")
        {
            Position = call.Steps[at].Position,
        };
    }

    /// <summary>
    /// Attributes wrong stored rows to the last command that replaced the key's value, or else the last that changed
    /// it.
    /// </summary>
    private WrongStep BlameRows(Path path, string key)
    {
        var (expected, stored, owner) = (path.States[^1][key], New(key), RedisKeys.ToOwner(key));
        var at = Enumerable.Range(0, call.Steps.Length).Where(one => call.Steps[one].Command.Keys.Contains(key))
            .MaxBy(one => (Replaces(one), Changes(one), !call.Steps[one].Command.IsReadOnly, one));
        var keepsOld = Replaces(at)
            && (before[owner].Any(row => after[owner].GetValueOrDefault(row.Key) == row.Value)
                || stored.Deadlines.Intersect(Old(key).Deadlines).Any(deadline => deadline is not null))
            && (expected is null || stored.Values.Exists(value => value.Entry.Type == expected.Type));
        var missing = FindMissing(key);
        var effect = StoresUnknown(key) ? StepEffects.Invented
            : after[owner] == before[owner] ? StepEffects.NothingStored
            : missing is not null ? StepEffects.WrongValue
            : keepsOld ? StepEffects.OldRows
            : stored.Values is not [{ Strays.Count: 0 }] || !stored.HasContentsOf(expected) ? StepEffects.WrongValue
            : stored.IsLegal ? StepEffects.WrongTtl
            : StepEffects.WrongLength;
        return new WrongStep(NameRequest(path, at, key), effect, () =>
            $"{PrintableText.Of(key)} held {Old(key)}. It now holds {stored}, "
            + CallText.Shorten(PrintableText.Of(missing is null
                ? $"but in Redis {expected?.ToString() ?? "nothing"}."
                : $"without the acknowledged {missing}.")))
        {
            Position = call.Steps[at].Position,
        };

        bool Changes(int one) =>
            !call.Steps[one].Command.IsReadOnly && path.States[one][key] != path.States[one + 1][key];

        bool Replaces(int one) => Changes(one) && (path.States[one][key]?.Type != path.States[one + 1][key]?.Type
            || (MayHaveExpired(path.States[one][key], key) && path.States[one + 1][key]?.Expiry is null));
    }

    private bool MayHaveExpired(RedisEntry? seen, string key) =>
        (seen is null || seen == Old(key).Entry) && call.Time.Latest >= Old(key).Entry?.Expiry?.Earliest;

    /// <summary>Labels a command with its key's stored state, as in "SET on an expired key".</summary>
    private string NameRequest(Path path, int at, string key)
    {
        var old = call.Steps[at].Command is { Name: "RENAME", Keys: [var source, _] }
            && Old(source).Entry is { IsEmptied: true } moved
            ? moved
            : Old(key).Entry;
        var type = RedisStepNames.TypeOf(old);
        var state = _uncertain.Contains(key) ? "a damaged key"
            : old is null ? "an absent key"
            : path.States.Take(at + 1).Any(one => one[key] is null && one.GetAside(CommandStep.Expired, key) is null)
                && !old.IsEmptied
                ? $"a deleted {type}"
            : call.Time.Latest >= old.Expiry?.Earliest && (!old.IsEmptied || call.Steps[at].Command.Type is not null)
                ? "an expired key"
            : $"{(old.IsEmptied ? "an emptied" : "a")} {type}";
        return RedisStepNames.Join(call.Steps[at].Command.Name, call, state);
    }

    /// <summary>One possible execution of the commands, with the initial state and the state after each.</summary>
    private sealed record Path(ImmutableArray<Keyspace> States, ImmutableArray<Deviation> Deviations);
}
