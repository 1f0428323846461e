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

    /// <summary>Names the mechanism as far as requests show it.</summary>
    public string Cause => $"{Sequence.Table.Protocol}: " + (Writer, Previous) switch
    {
        (not null, _) => $"{Writer} leaves other contents",
        (_, not null) => $"{Symptom} after {Previous}",
        _ => Symptom,
    };

    private string? Previous => Sequence.Requests[..At].LastOrDefault(request => !request.IsSleep)?.Operation;

    /// <summary>Whether another difference is probably this one again.</summary>
    public bool Explains(Suspect other)
    {
        var sent = other.Sequence.Requests[..(other.At + 1)].Select(request => request.Operation).ToList();
        return Sequence.Table == other.Sequence.Table && Actual.IsLost == other.Actual.IsLost && (Writer is null
            ? Symptom == other.Symptom && (Previous is null || sent.Contains(Previous))
            : sent.Contains(Writer));
    }
}
