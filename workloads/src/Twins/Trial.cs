using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>What both sides answered to one sequence.</summary>
internal sealed record Trial(RequestSequence Sequence, List<Reply> Baseline, List<Reply> Candidate)
{
    /// <summary>How many requests the baseline answered and the candidate was sent.</summary>
    public int Comparable { get; } = Math.Min(Baseline.Count(reply => !reply.IsLost), Candidate.Count);

    public bool Differs(int at) => at < Comparable && !Baseline[at].Matches(Candidate[at]);

    /// <summary>The first request that shows a symptom; -1 for none.</summary>
    public int Find(string symptom) =>
        Enumerable.Range(0, Comparable).FirstOrDefault(at => Differs(at) && NameSymptom(at) == symptom, -1);

    /// <summary>Says how two replies differ, without their data. Reworded errors are all one symptom.</summary>
    public string NameSymptom(int at)
    {
        var (request, one, other) = (Sequence.Requests[at], Baseline[at], Candidate[at]);
        if (other.IsLost)
            return $"{request.Inside ?? request.Operation} gets no answer";
        if (one.IsError != other.IsError)
            return $"{request.Operation} is {(other.IsError ? "refused" : "accepted")}";
        if (one.IsError)
            return ReadCode(one) == ReadCode(other)
                ? "an error is reworded"
                : $"{request.Operation} gets another error";
        var path = string.Join('.', Locate(one.Value, other.Value).Take(2));
        return $"{request.Operation} answers differently{(path is "" ? "" : $" in {path}")}";
    }

    /// <summary>The code of an error, or nothing if it has none.</summary>
    public static string ReadCode(Reply reply) => reply.Raw?[ReplyJson.Error] switch
    {
        JsonObject error => $"{error["__type"] ?? error["Code"]}".Split('#')[^1],
        var text => string.Concat($"{text}".TakeWhile(char.IsAsciiLetterUpper)),
    };

    private static IEnumerable<string> Locate(JsonNode? one, JsonNode? other) =>
        one is JsonObject left && other is JsonObject right
        && left.Concat(right).Select(member => member.Key)
            .FirstOrDefault(name => !JsonNode.DeepEquals(left[name], right[name])) is { } key
            ? Locate(left[key], right[key]).Prepend(key)
            : [];
}
