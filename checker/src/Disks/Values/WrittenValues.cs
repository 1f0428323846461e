using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// Which values clients wrote to which keys, and what they saw of them, to compare what is opened with and to name the operations that a
/// finding is about. The history says when; without one the canaries themselves may.
/// </summary>
internal sealed class WrittenValues
{
    /// <summary>Of a row that holds no known value, so many of the operations that wrote its key are named, the last ones.</summary>
    private const int NamedOperations = 8;

    private const int FewLengths = 4;

    private readonly Dictionary<string, Dictionary<UInt128, WrittenValue>> _byKey = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<Observation>> _observations = new(StringComparer.Ordinal);

    /// <summary>What clients wrote that is no canary: too short to be searched for on a disk.</summary>
    private readonly HashSet<(string Key, string Text)> _short = [];

    /// <summary>How long the values are; of most runs all alike.</summary>
    private readonly HashSet<int> _lengths = [];

    private WrittenValues(RunRecord run)
    {
        var calls = Calls(run.History);
        var writes = Writes(calls);
        foreach (var canary in run.Canaries.Where(canary => canary.Type != CanaryType.Conditional))
            Add(canary, WriteOf(canary, writes[Encoding.Latin1.GetString(canary.Value.Span)]));
        foreach (var call in calls)
        {
            if (call is { IsRead: false, Key: { } written } && call.Value.Text is { } plain && plain.Length < Envelope.Overhead + 2)
                _short.Add((written, plain));
            if (call is { IsOk: true, IsRead: true, Key: { } key } && call.Value.Text is { } text && Find(key, Encoding.Latin1.GetBytes(text)) is { } value)
                Observe(new Observation(value, call.InvokeIndex, call.CompleteIndex, IsRead: true));
        }
    }

    /// <summary>Every value.</summary>
    public IEnumerable<WrittenValue> All => _byKey.Values.SelectMany(values => values.Values);

    public static WrittenValues In(RunRecord run) => Derived.From(run.History, run.Canaries, () => new WrittenValues(run));

    /// <summary>Whether anybody kept account of a key.</summary>
    public bool Knows(string key) => _byKey.ContainsKey(key);

    /// <summary>The value that was written to a key and is, or stands inside, these bytes; null if there is none.</summary>
    public WrittenValue? Find(string key, ReadOnlySpan<byte> bytes)
    {
        if (!_byKey.TryGetValue(key, out var values))
            return null;
        if (values.TryGetValue(RowDigest.Of(bytes), out var same))
            return same;
        return AtBegin(values, bytes) ?? Inside(values, bytes);
    }

    /// <summary>Whether a client wrote exactly these bytes to a key, though no disk is searched for them.</summary>
    public bool IsShort(string key, ReadOnlySpan<byte> bytes) => bytes.Length < Envelope.Overhead + 2 && _short.Contains((key, Encoding.UTF8.GetString(bytes)));

    /// <summary>Every proof that a key held a value, in no order.</summary>
    public IReadOnlyList<Observation> Of(string key) => _observations.TryGetValue(key, out var observations) ? observations : [];

    /// <summary>The values that were written to a key.</summary>
    public IEnumerable<WrittenValue> ValuesOf(string key) => _byKey.TryGetValue(key, out var values) ? values.Values : [];

    /// <summary>Every key of which there is a proof.</summary>
    public IEnumerable<string> ObservedKeys => _observations.Keys;

    /// <summary>The invocation that wrote a value.</summary>
    public ImmutableArray<long> OperationsOf(Canary canary) => OperationsOf(Find(canary.Key, canary.Value.Span));

    /// <summary>The invocation that wrote a value, if that is known.</summary>
    public static ImmutableArray<long> OperationsOf(WrittenValue? value) => value?.Invoked is { } operation ? [operation] : [];

    /// <summary>The last invocations that wrote a key.</summary>
    public ImmutableArray<long> OperationsOfKey(string key) => _byKey.TryGetValue(key, out var values)
        ? [.. values.Values.Select(value => value.Invoked).OfType<long>().Order().TakeLast(NamedOperations)]
        : [];

    /// <summary>Most values that are filled up stand at the begin, or behind one byte: a look there spares a search.</summary>
    private WrittenValue? AtBegin(Dictionary<UInt128, WrittenValue> values, ReadOnlySpan<byte> bytes)
    {
        foreach (var length in _lengths.Count <= FewLengths ? _lengths : [])
        {
            for (var head = 0; head <= 1 && head + length <= bytes.Length; head++)
            {
                if (values.TryGetValue(RowDigest.Of(bytes.Slice(head, length)), out var value))
                    return value;
            }
        }

        return null;
    }

    private static WrittenValue? Inside(Dictionary<UInt128, WrittenValue> values, ReadOnlySpan<byte> bytes)
    {
        foreach (var value in values.Values)
        {
            if (bytes.IndexOf(value.Bytes.Span) >= 0)
                return value;
        }

        return null;
    }

    private void Add(Canary canary, Call? write)
    {
        if (!_byKey.TryGetValue(canary.Key, out var values))
            _byKey[canary.Key] = values = [];
        var (begin, end) = (write?.InvokeIndex ?? canary.Operation, write is { } call ? call.IsOk ? call.CompleteIndex : null : canary.Acknowledgement);
        var failed = write is { Outcome: OperationType.Fail };
        var digest = RowDigest.Of(canary.Value.Span);
        if (values.TryGetValue(digest, out var value))
            value.AddWrite(failed, end);
        else
            values[digest] = value = new WrittenValue(canary.Key, canary.Value, canary.Phase, begin, end) { Failed = failed, IsWhole = !CanaryType.IsPart(canary.Type) };
        _lengths.Add(canary.Value.Length);
        if (canary.Acked && begin is { } from && end is { } until)
            Observe(new Observation(value, from, until, IsRead: false));
    }

    /// <summary>Only a string is replaced by the next write, and so has a newest version that says which write came last.</summary>
    private void Observe(Observation observation)
    {
        if (!observation.Value.IsWhole)
            return;
        if (!_observations.TryGetValue(observation.Value.Key, out var observations))
            _observations[observation.Value.Key] = observations = [];
        observations.Add(observation);
    }

    /// <summary>A malformed history is told by the checkers that judge it.</summary>
    private static CallTable Calls(History history)
    {
        try
        {
            return CallTable.Pair(history);
        }
        catch (MalformedHistoryException)
        {
            return new CallTable();
        }
    }

    private static ILookup<string, Call?> Writes(IEnumerable<Call> calls) => calls
        .Where(call => !call.IsRead)
        .SelectMany(call => Written(call).Select(text => (text, call)))
        .ToLookup(written => written.text, written => (Call?)written.call, StringComparer.Ordinal);

    /// <summary>The call that the canary names, for what takes an item out of a queue says its value, too.</summary>
    private static Call? WriteOf(Canary canary, IEnumerable<Call?> calls) =>
        calls.FirstOrDefault(call => call!.Value.InvokeIndex == canary.Operation) ?? calls.FirstOrDefault();

    /// <summary>What a call may have written; a transaction says also what it read.</summary>
    private static IEnumerable<string> Written(Call call) => call.Function == FunctionName.Txn
        ? Enumerable.Range(0, Math.Max(0, call.Value.Count)).Where(step => !ReadingCalls.IsRead(call.Value[step])).SelectMany(step => Texts(call.Value[step]))
        : Texts(call.Value);

    private static IEnumerable<string> Texts(OperationValue value)
    {
        if (value.Text is { } text)
            return [text];
        return Enumerable.Range(0, Math.Max(0, value.Count)).SelectMany(item => Texts(value[item]));
    }
}
