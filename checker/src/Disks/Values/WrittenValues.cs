using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>
/// An index of the values that clients wrote and read, by key. Used to verify decrypted rows and to link findings to
/// operations. Timing comes from the history, or else from the canaries.
/// </summary>
internal sealed class WrittenValues
{
    /// <summary>
    /// The number of a key's latest writes that a finding cites when the row's value is unrecognized.
    /// </summary>
    private const int NamedOperations = 8;

    private const int FewLengths = 4;

    private readonly Dictionary<string, Dictionary<UInt128, WrittenValue>> _byKey = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<Observation>> _observations = new(StringComparer.Ordinal);

    /// <summary>The written values that are too short to serve as canaries.</summary>
    private readonly HashSet<(string Key, string Text)> _short = [];

    /// <summary>The distinct lengths of written values; usually just one.</summary>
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

    public IEnumerable<WrittenValue> All => _byKey.Values.SelectMany(values => values.Values);

    public static WrittenValues In(RunRecord run) => Derived.From(run.History, run.Canaries, () => new WrittenValues(run));

    /// <summary>Checks whether any tracked value was written to the key.</summary>
    public bool Knows(string key) => _byKey.ContainsKey(key);

    /// <summary>Finds a value written to the key that equals or is contained in the bytes, or returns null.</summary>
    public WrittenValue? Find(string key, ReadOnlySpan<byte> bytes)
    {
        if (!_byKey.TryGetValue(key, out var values))
            return null;
        if (values.TryGetValue(RowDigest.Of(bytes), out var same))
            return same;
        return AtBegin(values, bytes) ?? Inside(values, bytes);
    }

    /// <summary>
    /// Checks whether the bytes are a value that a client wrote to the key but that is too short to be a canary.
    /// </summary>
    public bool IsShort(string key, ReadOnlySpan<byte> bytes) => bytes.Length < Envelope.Overhead + 2 && _short.Contains((key, Encoding.UTF8.GetString(bytes)));

    /// <summary>Returns the acknowledged writes and reads of a key's tracked values, unordered.</summary>
    public IReadOnlyList<Observation> Of(string key) => _observations.TryGetValue(key, out var observations) ? observations : [];

    public IEnumerable<WrittenValue> ValuesOf(string key) => _byKey.TryGetValue(key, out var values) ? values.Values : [];

    /// <summary>The string keys with at least one acknowledged write or successful read of a tracked value.</summary>
    public IEnumerable<string> ObservedKeys => _observations.Keys;

    /// <summary>The invocation that wrote a value.</summary>
    public ImmutableArray<long> OperationsOf(Canary canary) => OperationsOf(Find(canary.Key, canary.Value.Span));

    /// <summary>Returns the history index of the invocation that wrote a value; empty if unknown.</summary>
    public static ImmutableArray<long> OperationsOf(WrittenValue? value) => value?.Invoked is { } operation ? [operation] : [];

    /// <summary>The last invocations that wrote a key.</summary>
    public ImmutableArray<long> OperationsOfKey(string key) => _byKey.TryGetValue(key, out var values)
        ? [.. values.Values.Select(value => value.Invoked).OfType<long>().Order().TakeLast(NamedOperations)]
        : [];

    /// <summary>Looks up a value at offset 0 or 1 by hash, as a fast path for padded values.</summary>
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

    /// <summary>
    /// Records a read or write of a string. Collection elements are ignored, since later writes do not replace them.
    /// </summary>
    private void Observe(Observation observation)
    {
        if (!observation.Value.IsWhole)
            return;
        if (!_observations.TryGetValue(observation.Value.Key, out var observations))
            _observations[observation.Value.Key] = observations = [];
        observations.Add(observation);
    }

    /// <summary>
    /// Pairs invocations with completions. Returns no calls for a malformed history, which other checkers report.
    /// </summary>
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

    /// <summary>
    /// Picks the call that wrote a canary. Prefers the call whose index the canary records, since a dequeue can carry
    /// the same value.
    /// </summary>
    private static Call? WriteOf(Canary canary, IEnumerable<Call?> calls) =>
        calls.FirstOrDefault(call => call!.Value.InvokeIndex == canary.Operation) ?? calls.FirstOrDefault();

    /// <summary>Lists the strings that a call may have written, excluding a transaction's reads.</summary>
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
