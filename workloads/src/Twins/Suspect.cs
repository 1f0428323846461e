using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Verdicts;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>An unconfirmed difference between two builds' replies, at request index <c>At</c> of a trial.</summary>
internal sealed record Suspect(Trial Trial, int At)
{
    /// <summary>The operation that made the two builds' stored data diverge, if other reads identify it.</summary>
    public string? Writer { get; init; }

    /// <summary>Whether the <see cref="Writer"/> is an earlier request, and not this one.</summary>
    public bool FollowsWriter { get; init; }

    public Opinion Opinion { get; init; } = new();

    /// <summary>
    /// The description of an earlier difference with which the report groups this one; null for none.
    /// </summary>
    public string? Like { get; init; }

    /// <summary>
    /// The field changes that shrinking must preserve; null to accept any difference of the same kind.
    /// </summary>
    public HashSet<FieldChange>? Sought { get; init; }

    /// <summary>What the clusters had been sent before they showed it.</summary>
    public ImmutableList<RequestSequence> Past { get; init; } = [];

    /// <summary>Whether it shows only after that <see cref="Past"/>, so that its requests are no example.</summary>
    public bool NeedsPast { get; init; }

    public HashSet<FieldChange> Changes => [.. FieldChange.List(Expected.Value, Actual.Value)];

    public RequestSequence Sequence => Trial.Sequence;

    public Reply Expected => Trial.Baseline[At];

    public Reply Actual => Trial.Candidate[At];

    /// <summary>Whether the base has the operation, so that its "not implemented" only guards arguments.</summary>
    public bool IsOfOldOperation { get; init; }

    public string Symptom => IsOfOldOperation && Expected.IsUnsupported && Actual.IsSuccess
        ? $"{Actual.Sent.Operation} is accepted"
        : Trial.NameSymptom(At);

    /// <summary>
    /// Whether the candidate answers with an error where the base returns a stored value. A variant of a request may be
    /// malformed, so it may also be refused.
    /// </summary>
    public bool IsUnreadable => Expected.IsSuccess && Actual.IsError && (
        (Expected.IsReadBack && IsOfClient && (Actual.Sent.Variation is null || Actual.IsServerError))
        || TwinDifference.IsUndecryptable(Sequence.Table.Protocol, Actual.Sent.Operation, Expected.Text, Actual.Text));

    /// <summary>Whether the candidate does not return a stored value as the base does.</summary>
    public bool LosesValue => (Actual.IsSuccess || (Actual.IsError && IsOfClient))
        && StoredValues.List(Trial, At).Except(StoredValues.List(Trial.Swap(), At), StringComparer.Ordinal).Any();

    /// <summary>
    /// Whether a value is missing or altered, or a write has left another one, and no referee sides with the candidate.
    /// A model that allows a choice of values does not explain fewer of them. A refusal that follows from other
    /// contents is no new guard.
    /// </summary>
    public bool HasOtherValues => !Opinion.IsCure && (Opinion.IsPlausible
        ? LosesValue && StoredValues.List(Trial.Swap(), At).Count < StoredValues.List(Trial, At).Count
        : LosesValue || (Writer is not null
            && (new Suspect(Trial.Swap(), At).LosesValue || (FollowsWriter && Forks && Actual.IsError))));

    /// <summary>A rejected reply is grave if it shows other contents. A missing value needs a model's word.</summary>
    public Severity Severity => Opinion switch
    {
        _ when Actual.IsLost || Opinion.Returns is not null => Severity.Outage,
        { IsRejected: true } when IsUnreadable || Writer is not null || Expected.IsReadBack || LosesValue =>
            Severity.Grave,
        { IsRejected: true } => Expected.IsSuccess && Actual.IsServerError ? Severity.Outage : Severity.WrongAnswer,
        _ when HasOtherValues => Severity.WrongAnswer,
        _ => Severity.Change,
    };

    /// <summary>What the difference means, before any model is asked. No request may end or stall a node.</summary>
    public Direction Direction => Actual.IsLost ? Direction.Broken : Directions.Decide(End(Expected), End(Actual));

    /// <summary>The words that differ between the two errors.</summary>
    public string Words => Rewording.Describe(Expected.Text, Actual.Text, RequestText);

    /// <summary>The error of the build that refuses, without what varies with the request.</summary>
    public string Guard => Rewording.Generalize(
        ReplyJson.Format(((Actual.IsError ? Actual : Expected).Value as JsonObject)?[ReplyJson.Error]), RequestText);

    /// <summary>What makes differences one change: a rewording in any operation, or else a symptom.</summary>
    public string Kind => Direction switch
    {
        Direction.Reworded when Actual.IsServerError == Expected.IsServerError => $"{Trial.Reworded}: {Words}",
        Direction.Looser or Direction.Stricter => $"{Symptom}: {Guard}",
        _ => Symptom,
    };

    /// <summary>Whether only one build has carried out the request, so that later replies must differ.</summary>
    public bool Forks => Expected.IsSuccess != Actual.IsSuccess;

    /// <summary>Checks whether this is the same change as another, and any exit has the same reason.</summary>
    public bool HasCauseOf(Suspect other) => Kind == other.Kind
        && Actual.Exit?.Signature == other.Actual.Exit?.Signature
        && Expected.Exit?.Signature == other.Expected.Exit?.Signature;

    public bool EndsBoth => Trial.EndsBoth(At);

    /// <summary>
    /// The description of the difference in the report: protocol, symptom, triggering operation and topology.
    /// </summary>
    public string Cause => $"{Sequence.Table.Protocol}: " + (Writer, Previous) switch
    {
        _ when Sequence.Table.Protocol == RequestTable.Admin || Writer == Actual.Sent.Operation => Symptom,
        (not null, _) => $"{Writer} leaves other contents",
        (_, not null) => $"{Symptom} after {Previous}",
        _ => Symptom,
    } + Sequence.Route.Description + (NeedsPast ? ", on used clusters" : "");

    public string? Previous => Sequence.Requests[..At].LastOrDefault(request => !request.IsSleep)?.Operation;

    private bool IsOfClient => Sequence.Table.Protocol != RequestTable.Admin;

    private string RequestText => $"{Actual.Sent.Operation} {Actual.Sent.Arguments}";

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

        return found > At && Changes.IsSupersetOf(other.Changes) && (LosesValue || !other.LosesValue);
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

    private Ending End(Reply reply) =>
        reply.IsUnsupported && !IsOfOldOperation ? Ending.Lacks : reply.IsError ? Ending.Refuses : Ending.Accepts;
}
