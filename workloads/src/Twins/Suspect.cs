using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>A difference at one request of a trial.</summary>
internal sealed record Suspect(Trial Trial, int At)
{
    /// <summary>The operation after which the contents differ, if other reads show that.</summary>
    public string? Writer { get; init; }

    public RequestSequence Sequence => Trial.Sequence;

    public Reply Expected => Trial.Baseline[At];

    public Reply Actual => Trial.Candidate[At];

    public string Symptom => Trial.NameSymptom(At);

    /// <summary>The symptom, and the words that an error lost and gained, so one rewording hides no other.</summary>
    public string Kind => Symptom == Trial.Reworded
        ? $"{Symptom}: {Subtract(Expected, Actual)} > {Subtract(Actual, Expected)}"
        : Symptom;

    public bool EndsBoth => Trial.EndsBoth(At);

    /// <summary>Names the mechanism as far as requests show it.</summary>
    public string Cause => $"{Sequence.Table.Protocol}: " + (Writer, Previous) switch
    {
        _ when Sequence.Table.Protocol == RequestTable.Admin => Symptom,
        (not null, _) => $"{Writer} leaves other contents",
        (_, not null) => $"{Symptom} after {Previous}",
        _ => Symptom,
    } + Sequence.Route.Description;

    private string? Previous => Sequence.Requests[..At].LastOrDefault(request => !request.IsSleep)?.Operation;

    /// <summary>Whether another difference is probably this one again.</summary>
    public bool Explains(Suspect other)
    {
        var sent = other.Sequence.Requests[..(other.At + 1)].Select(request => request.Operation).ToList();
        return Sequence.Table == other.Sequence.Table && Actual.IsLost == other.Actual.IsLost && (Writer is null
            ? Kind == other.Kind && (Previous is null || sent.Contains(Previous))
            : sent.Contains(Writer));
    }

    private static string Subtract(Reply one, Reply other) =>
        string.Join(' ', ListWords(one).Except(ListWords(other), StringComparer.Ordinal));

    private static IEnumerable<string> ListWords(Reply reply) =>
        reply.Text.Split(' ', '"', '\'', ':', ',').Where(word => word.All(char.IsAsciiLetter));
}
