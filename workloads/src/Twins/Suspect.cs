using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>An unconfirmed difference between two builds' replies, at request index <c>At</c> of a trial.</summary>
internal sealed record Suspect(Trial Trial, int At)
{
    /// <summary>The operation that made the two builds' stored data diverge, if other reads identify it.</summary>
    public string? Writer { get; init; }

    public Opinion Opinion { get; init; } = new();

    /// <summary>
    /// The description of an earlier difference with which the report groups this one; null for none.
    /// </summary>
    public string? Like { get; init; }

    /// <summary>
    /// The field changes that shrinking must preserve; null to accept any difference of the same kind.
    /// </summary>
    public HashSet<FieldChange>? Sought { get; init; }

    public HashSet<FieldChange> Changes => [.. FieldChange.List(Expected.Value, Actual.Value)];

    public RequestSequence Sequence => Trial.Sequence;

    public Reply Expected => Trial.Baseline[At];

    public Reply Actual => Trial.Candidate[At];

    public string Symptom => Trial.NameSymptom(At);

    /// <summary>
    /// The key for grouping differences: the symptom, plus the removed and added words of a reworded error.
    /// </summary>
    public string Kind => Symptom == Trial.Reworded
        ? $"{Symptom}: {Subtract(Expected, Actual)} > {Subtract(Actual, Expected)}"
        : Symptom;

    /// <summary>
    /// A text for grouping requests whose error changed in the same way; null if the candidate returned no error.
    /// </summary>
    public string? ErrorChange => !Actual.IsError ? null : $"{Sequence.Table.Protocol}: " + (Expected.IsError
        ? $"{Expected.Code} {Subtract(Expected, Actual)} > {Actual.Code} {Subtract(Actual, Expected)}"
        : Actual.Text);

    public bool EndsBoth => Trial.EndsBoth(At);

    /// <summary>
    /// The description of the difference in the report: protocol, symptom, triggering operation and topology.
    /// </summary>
    public string Cause => Writer == Actual.Sent.Operation
        ? $"{Sequence.Table.Protocol}: {Symptom}{Sequence.Route.Description}"
        : ApprovedCause;

    /// <summary>
    /// The description whose hash identifies this difference when a user approves it. Changing the text invalidates
    /// stored approvals.
    /// </summary>
    public string ApprovedCause => $"{Sequence.Table.Protocol}: " + (Writer, Previous) switch
    {
        _ when Sequence.Table.Protocol == RequestTable.Admin => Symptom,
        (not null, _) => $"{Writer} leaves other contents",
        (_, not null) => $"{Symptom} after {Previous}",
        _ => Symptom,
    } + Sequence.Route.Description;

    public string? Previous => Sequence.Requests[..At].LastOrDefault(request => !request.IsSleep)?.Operation;

    /// <summary>Checks whether another difference probably has the same cause.</summary>
    public bool Explains(Suspect other)
    {
        var sent = other.Sequence.Requests[..(other.At + 1)].Select(request => request.Operation).ToList();
        return Sequence.Table == other.Sequence.Table && Actual.IsLost == other.Actual.IsLost && (Writer is null
            ? Kind == other.Kind && (Previous is null || sent.Contains(Previous))
            : sent.Contains(Writer));
    }

    /// <summary>
    /// Checks whether <c>other</c> repeats this difference between builds: its requests include the same operations in
    /// order, and no additional reply field differs.
    /// </summary>
    public bool RecursIn(Suspect other)
    {
        if (Sequence.Table != other.Sequence.Table || Kind != other.Kind
            || (Sequence.Route != Route.Direct && Sequence.Route != other.Sequence.Route))
            return false;
        var found = 0;
        foreach (var request in other.Sequence.Requests[..(other.At + 1)].TakeWhile(_ => found <= At))
        {
            var next = Sequence.Requests[found].Name;
            found += next == request.Name || next == request.Operation ? 1 : 0;
        }

        return found > At && Changes.IsSupersetOf(other.Changes);
    }

    /// <summary>
    /// Checks whether <c>other</c>'s sequence contains requests like those that trigger this difference between builds.
    /// </summary>
    public bool SharesTrigger(Suspect other)
    {
        var rows = Sequence.Requests[..(At + 1)].Where(row => !row.IsSleep);
        var trigger = Writer is null ? rows.TakeLast(2) : rows.Where(row => row.Operation == Writer);
        return Sequence.Table == other.Sequence.Table
            && !trigger.Select(ReadForm).Except(other.Sequence.Requests.Select(ReadForm), StringComparer.Ordinal).Any();
    }

    /// <summary>
    /// Formats a request so that similar ones compare equal. Each Redis argument is replaced by the position of its
    /// first occurrence.
    /// </summary>
    private string ReadForm(Request row)
    {
        var words = Sequence.Table.Protocol == RequestTable.Redis ? RedisWords.List(row) : null;
        return $"{row.Operation} "
            + (words is null ? row.Arguments : string.Join(' ', words.Select(word => words.IndexOf(word))));
    }

    private static string Subtract(Reply one, Reply other) =>
        string.Join(' ', ListWords(one).Except(ListWords(other), StringComparer.Ordinal));

    private static IEnumerable<string> ListWords(Reply reply) =>
        reply.Text.Split(' ', '"', '\'', ':', ',').Where(word => word.All(char.IsAsciiLetter));
}
