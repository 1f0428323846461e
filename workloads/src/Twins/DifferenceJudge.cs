using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Decides whether a difference is a known issue, wrong, or possibly intended.</summary>
internal sealed class DifferenceJudge
{
    /// <summary>The issues that the node under test is known to have.</summary>
    public IReadOnlyList<KnownIssue> Known { get; init; } = [];

    /// <summary>Returns a real Redis's replies to a sequence, or none if it cannot be asked.</summary>
    public Func<RequestSequence, CancellationToken, Task<List<Reply>>> AskRedis { get; init; } =
        (_, _) => Task.FromResult<List<Reply>>([]);

    /// <summary>The id of the issue for which both nodes ended. An exit of the candidate alone has none.</summary>
    public string? FindKnownExit(Suspect suspect) =>
        suspect.EndsBoth ? Known.FirstOrDefault(issue => Lists(issue, suspect.Actual))?.Id : null;

    /// <param name="again">The candidate's reply in another trial. One that varies is approved as any reply.</param>
    public async Task<TwinDifference> DescribeAsync(Suspect suspect, Reply? again, CancellationToken stop)
    {
        var (old, now, name) = (suspect.Expected.Text, suspect.Actual.Text, suspect.Actual.Sent.Name);
        var (expected, actual) = TwinDifference.Excerpt(old, now);
        var approved = again?.Matches(suspect.Actual) == false ? "(varies)" : now;
        return new(suspect.Cause, [.. PasteText.Format(suspect.Sequence)], name, expected, actual)
        {
            Wrong = await FindObjectionAsync(suspect, stop),
            Inside = suspect.Actual.Sent.Inside,
            SharedExit = suspect.EndsBoth ? FormatSignature(suspect.Actual) : null,
            Approval = suspect.Actual.IsLost ? null : ApprovedChanges.FormatLine(suspect.Cause, old, approved),
        };
    }

    private static string FormatSignature(Reply reply) => Signatures.Join(Cause.NodeDown, reply.Exit?.Signature);

    /// <summary>A pattern that needs a proof from the disk is too wide without it.</summary>
    private static bool Lists(KnownIssue issue, Reply reply) => issue.Signature.Contains(FormatSignature(reply))
        || issue.Explanations.OfType<NodeDownExplanation>().Any(down => down.Signature.Contains(FormatSignature(reply))
            || (down is { Proof: StopProof.None, Error: { } error }
                && KnownIssue.Pattern(error).IsMatch(reply.Exit!.Text)));

    /// <summary>Servers word their errors differently, and Redis has no view on a command that it lacks.</summary>
    private static bool Agrees(Reply redis, Reply node) => redis.IsError && node.IsError
        ? Trial.ReadCode(redis) == Trial.ReadCode(node)
            && !redis.Text.Contains("unknown", StringComparison.OrdinalIgnoreCase)
        : redis.Matches(node);

    private async Task<string?> FindObjectionAsync(Suspect suspect, CancellationToken stop)
    {
        if (suspect.Actual.IsLost)
            return suspect.Actual.Exit is null ? "the node does not answer" : "no request may end a node";
        if (suspect.Actual.IsServerError && !suspect.Expected.IsServerError)
            return "a healthy node reports an error of its own";
        if (ModelOpinion.FindViolation(suspect) is { } violation)
            return violation;
        if (suspect.Sequence.Table.Protocol != RequestTable.Redis
            || suspect.Sequence.Requests.Any(row => RawKvCall.Find(row) is not null))
            return null;
        var redis = await AskRedis(suspect.Sequence, stop);
        var sidesWithBase = redis.Count > suspect.At && !Agrees(redis[suspect.At], suspect.Actual)
            && Enumerable.Range(0, suspect.At + 1).All(at => Agrees(redis[at], suspect.Trial.Baseline[at]));
        return sidesWithBase ? $"redis-server answers {TwinDifference.Shorten(redis[suspect.At].Text)}" : null;
    }
}
