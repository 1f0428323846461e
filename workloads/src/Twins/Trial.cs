using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>The replies of the baseline and the candidate to one request sequence.</summary>
internal sealed record Trial(RequestSequence Sequence, List<Reply> Baseline, List<Reply> Candidate)
{
    public const string Reworded = "an error is reworded";

    /// <summary>The number of requests that were both answered by the baseline and sent to the candidate.</summary>
    public int Comparable { get; } = Math.Min(Baseline.Count(reply => !reply.IsLost), Candidate.Count);

    /// <summary>The indexes of the requests that got different replies or made both nodes exit.</summary>
    public IEnumerable<int> Findings => Enumerable.Range(0, Baseline.Count).Where(at => Differs(at) || EndsBoth(at));

    /// <summary>Whether both builds gave matching replies to every request, with no busy or conflict errors.</summary>
    public bool IsEqual =>
        Comparable == Sequence.Requests.Length && !Findings.Any() && !Baseline.Exists(reply => reply.IsTurnedAway);

    public bool HasLoss => Baseline is [.., { IsLost: true }] || Candidate is [.., { IsLost: true }];

    /// <summary>Why the cluster of either build could not be set up; null if both were.</summary>
    public string? SetupFailure => Baseline.Concat(Candidate).FirstOrDefault(reply => reply.LacksCluster)?.Loss;

    public bool LacksBothClusters => Baseline is [{ LacksCluster: true }] && Candidate is [{ LacksCluster: true }];

    public Trial Swap() => new(Sequence, Candidate, Baseline);

    public bool Differs(int at) => at < Comparable && !Baseline[at].Matches(Candidate[at]);

    /// <summary>Lists the indexes of the requests of one name that only one build has carried out.</summary>
    public IEnumerable<int> ListForks(string name) => Enumerable.Range(0, Comparable)
        .Where(at => Sequence.Requests[at].Name == name && Baseline[at].IsSuccess != Candidate[at].IsSuccess);

    public bool EndsBoth(int at) =>
        Baseline.ElementAtOrDefault(at)?.Exit is not null && Candidate.ElementAtOrDefault(at)?.Exit is not null;

    /// <summary>Returns the first difference of the same kind as <c>like</c>, or null.</summary>
    public Suspect? Find(Suspect like) => Findings
        .Select(at => new Suspect(this, at) { Sought = like.Sought })
        .FirstOrDefault(one => one.HasCauseOf(like) && one.Changes.IsSupersetOf(like.Sought ?? [])
            && (one.LosesValue || !like.LosesValue));

    /// <summary>
    /// Describes how two replies differ, without their values. All reworded errors share one description.
    /// </summary>
    public string NameSymptom(int at)
    {
        var (request, one, other) = (Sequence.Requests[at], Baseline[at], Candidate[at]);
        if (other.IsLost)
            return $"{request.Inside ?? request.Operation} {(EndsBoth(at) ? "ends both nodes" : "gets no answer")}";
        if (other.IsServerError && !one.IsServerError)
            return $"{request.Operation} gets a server error";
        if (one.IsUnsupported && !other.IsUnsupported)
            return $"{request.Operation} is new";
        if (one.IsError != other.IsError)
            return $"{request.Operation} is {(other.IsError ? "refused" : "accepted")}";
        if (one.IsError)
            return Reworded;
        var path = string.Join('.', Locate(one.Value, other.Value).Take(2));
        return $"{request.Operation} answers differently{(path is "" ? "" : $" in {path}")}";
    }

    public static string ReadCode(Reply reply) => reply.Code;

    private static IEnumerable<string> Locate(JsonNode? one, JsonNode? other) =>
        one is JsonObject left && other is JsonObject right
        && left.Concat(right).Select(member => member.Key)
            .FirstOrDefault(name => !JsonNode.DeepEquals(left[name], right[name])) is { } key
            ? Locate(left[key], right[key]).Prepend(key)
            : [];
}
