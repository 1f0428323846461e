using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>
/// Links replayed log entries to history operations through the unique values (canaries) that they write, since entries
/// name no client.
/// </summary>
internal sealed class LoggedWrites
{
    /// <summary>The length of the prefix that all canaries of a run share.</summary>
    private const int MarkLength = 4;

    private readonly ReadOnlyMemory<byte> _sample;
    private readonly ILookup<string, Attempt> _writers;
    private readonly ILookup<string, Attempt> _byKey;
    private readonly ILookup<string, RowVersion> _versions;
    private readonly Dictionary<string, string> _groups = new(StringComparer.Ordinal);
    private readonly Dictionary<LoggedRequest, HistorySpan> _spans = [];

    public LoggedWrites(RunRecord run, List<Attempt> attempts, LogReplay replay)
    {
        (Replay, Canaries, RemovePadding) = (replay, run.Canaries, run.RemovePadding);
        _sample = run.Canaries.FirstOrDefault()?.Value ?? default;
        _writers = run.Canaries
            .Join(attempts, canary => canary.Operation, attempt => attempt.Invocation.Index, (canary, attempt) =>
                (Text: Encoding.Latin1.GetString(canary.Value.Span), Attempt: attempt))
            .DistinctBy(write => (write.Text, write.Attempt.Invocation.Index))
            .ToLookup(write => write.Text, write => write.Attempt, StringComparer.Ordinal);
        _byKey = attempts.SelectMany(KeysOf, (attempt, key) => (attempt, key))
            .ToLookup(use => use.key, use => use.attempt, StringComparer.Ordinal);
        foreach (var attempt in attempts.Where(one => one.Invocation.Key is not null))
        {
            foreach (var key in RedisKeys.Of(attempt))
                _groups.TryAdd(key, attempt.Invocation.Key!);
        }

        _versions = replay.Requests.SelectMany(request => request.Written)
            .SelectMany(version => CanariesIn(version.Row), (version, canary) => (version, canary))
            .ToLookup(held => held.canary, held => held.version, StringComparer.Ordinal);

        var firsts = _versions.ToLookup(held => FindFirst(held).Writer, held => WriterOf(held.Key));
        foreach (var group in replay.Groups)
            FindSpans(group.Requests, firsts, run.History.Count - 1);
    }

    public LogReplay Replay { get; }

    public IReadOnlyList<Canary> Canaries { get; }

    public PaddingRemover RemovePadding { get; }

    /// <summary>The versions that hold each canary, in log order.</summary>
    public ILookup<string, RowVersion> Versions => _versions;

    public List<string> CanariesIn(Mutation? row) => row?.Value is { Length: > 0 }
        ? [.. MarkedIn(RowValues.ContentOf(row)).Where(_writers.Contains).Distinct(StringComparer.Ordinal)]
        : [];

    /// <summary>
    /// Returns the substrings that look like this run's unique test values (canaries), even if no client sent them.
    /// </summary>
    public List<string> MarkedIn(ReadOnlySpan<byte> rest)
    {
        var found = new List<string>();
        if (_sample.Length < MarkLength)
            return found;
        while (rest.IndexOf(_sample.Span[..MarkLength]) is >= 0 and var at && at + _sample.Length <= rest.Length)
        {
            found.Add(Encoding.Latin1.GetString(rest.Slice(at, _sample.Length)));
            rest = rest[(at + 1)..];
        }

        return found;
    }

    /// <summary>Whether a text has the form of this run's canaries, whether or not it was sent.</summary>
    public bool IsCanary(string text) => text.Length == _sample.Length && text.Length >= MarkLength
        && Ascii.Equals(_sample.Span[..MarkLength], text.AsSpan(0, MarkLength));

    /// <summary>Whether a reply has a canary that no operation sent.</summary>
    public bool HasUnsent(OperationValue reply) =>
        reply.Items?.Any(HasUnsent) ?? (reply.Text is { } text && IsCanary(text) && !_writers.Contains(text));

    /// <summary>Returns the unique test values (canaries) that a row version has and its predecessor lacks.</summary>
    public List<string> AddedBy(RowVersion version) =>
        [.. CanariesIn(version.Row).Except(CanariesIn(version.Previous?.Row), StringComparer.Ordinal)];

    public IEnumerable<Attempt> WritersOf(string canary) => _writers[canary];

    /// <summary>Returns the operation that sent a canary, or null unless there is exactly one.</summary>
    public Attempt? WriterOf(string canary) => _writers[canary].Count() == 1 ? _writers[canary].First() : null;

    /// <summary>The operation whose canary a request was the first to store; null if there is none.</summary>
    public Attempt? OperationOf(LoggedRequest request) => request.Written
        .SelectMany(version => CanariesIn(version.Row).Where(canary => FindFirst(_versions[canary]) == version))
        .Select(WriterOf)
        .FirstOrDefault();

    public IEnumerable<Attempt> OperationsOn(string key) => _byKey[key];

    /// <summary>
    /// Returns the operations on a row's key or its key group. For example, key <c>y3.a</c> belongs to group <c>y3</c>.
    /// </summary>
    public IEnumerable<Attempt> OperationsOn(Mutation row) => _byKey[KeyOf(RowName.OwnerOf(row.Key))];

    /// <summary>Maps the name of a stored key, item, object or queue to its key in the history.</summary>
    public string KeyOf(string name)
    {
        if (_groups.TryGetValue(name, out var group))
            return group;
        while (!_byKey.Contains(name) && name.AsSpan().LastIndexOfAny('.', '/') is > 0 and var end)
            name = name[..end];
        return name;
    }

    /// <summary>Returns the interval of history indexes within which a request was applied.</summary>
    public HistorySpan SpanOf(LoggedRequest request) => _spans[request];

    public static IEnumerable<string> KeysOf(Attempt attempt) => attempt.Invocation.Key is { } key
        ? [key]
        : (attempt.Invocation.Value.Items ?? []).Where(step => step.Count > 1)
            .Select(step => step[1].ToString()).Distinct(StringComparer.Ordinal);

    /// <summary>
    /// Returns the version that stored a canary, which the others only repeat. Between groups, timestamps must tell.
    /// </summary>
    private RowVersion FindFirst(IEnumerable<RowVersion> holders) =>
        holders.DistinctBy(version => Replay.GroupOf(version.Writer)).MinBy(version => version.Timestamp)!;

    /// <summary>
    /// Bounds when each entry was applied: after the invocations of earlier entries and before the replies to later
    /// ones.
    /// </summary>
    private void FindSpans(List<LoggedRequest> requests, ILookup<LoggedRequest, Attempt?> operations, long end)
    {
        var (after, before) = (0L, end);
        foreach (var request in requests)
        {
            after = Math.Max(after, operations[request].Max(attempt => attempt?.Invocation.Index) ?? 0);
            _spans[request] = new HistorySpan(after, after + 1);
        }

        foreach (var request in Enumerable.Reverse(requests))
        {
            // A secondary group may commit after the reply.
            if (request.Phase != RequestPhase.Commit || Replay.CommitOf(request) == request)
                before = Math.Min(before, operations[request].Min(one =>
                    one is { IsOk: true } ? one.Completion.Index : (long?)null) ?? end);
            _spans[request] = _spans[request] with { Before = Math.Max(before, _spans[request].Before) };
        }
    }
}
