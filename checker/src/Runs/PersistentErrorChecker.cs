using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks for errors that a correct node never returns, such as a failed decryption, and for requests that keep failing
/// on a healthy cluster because a node is not ready, or with an error that no table knows.
/// </summary>
/// <param name="nameOf">Names the request that an invocation sends; null for its function and key.</param>
internal sealed class PersistentErrorChecker(Func<Operation, string>? nameOf = null) : IChecker
{
    /// <summary>The minimum number of writes that must fail with one error to count as an outage.</summary>
    private const int OutageFailures = 10;

    public string Name => "persistent-errors";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var account = RequestAccount.Of(run, ClientRequest.Of);
        var unlawful = account.Unexplained.Where(entry => entry.Meaning is null && IsInternal(entry))
            .GroupBy(entry => entry.Signature, (_, same) => same.ToList(), StringComparer.Ordinal);
        ImmutableArray<Finding> findings =
        [
            .. unlawful.Concat(account.Ongoing.Where(error => IsInternal(error[0])))
                .SelectMany(error => FindOutage(error, account) is { } outage
                    ? Describe(outage, isOutage: true)
                    : Describe(error, isOutage: false))
                .DistinctBy(finding => (finding.Variant, finding.Node)),
        ];
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("operations", account.Attempts.Count)
            .Add("errors", account.Entries.Count(IsInternal));
        return new CheckResult(Name, findings.IsEmpty ? Verdict.Valid : Verdict.Invalid, findings, looked);
    }

    /// <summary>
    /// Checks whether an error concerns the node's internal state and is not handled by a dedicated checker.
    /// </summary>
    private static bool IsInternal(AccountEntry entry) =>
        (entry.IsUnlisted || entry.Meaning is null or ErrorMeaning.NotReady or ErrorMeaning.Unavailable)
        && entry.Attempt.Completion.Failure != Failure.ForeignReply && !PanicText.IsIn(entry.Error);

    /// <summary>
    /// Finds a period in which no write succeeded, possibly starting during a fault, or returns null. Returns only the
    /// failures with its first recurring error, since later errors are consequences.
    /// </summary>
    private static List<AccountEntry>? FindOutage(List<AccountEntry> failures, RequestAccount account)
    {
        var writes = failures.FindAll(entry => entry.Attempt.Request.Writes);
        if (writes.Count < OutageFailures)
            return null;
        var end = writes[^1].Time;
        var begin =
            account.Attempts.FindLast(one => one is { IsOk: true, Request.Writes: true } && one.Completion.Time < end)
            ?.Completion.Time ?? long.MinValue;
        return writes.Count(entry => entry.Time > begin) * 2 <= failures.Count ? null : account.Entries
            .Where(entry => entry.Time > begin && entry.Time <= end && entry.Attempt.Request.Writes)
            .Where(entry => entry.Reason != Reason.KnownIssue && IsInternal(entry))
            .GroupBy(entry => entry.Signature, StringComparer.Ordinal)
            .FirstOrDefault(error => error.Skip(OutageFailures - 1).Any())?.ToList();
    }

    private IEnumerable<Finding> Describe(List<AccountEntry> failures, bool isOutage)
    {
        foreach (var node in failures.GroupBy(entry => entry.Attempt.Node, StringComparer.Ordinal))
        {
            var (first, count) = (node.First(), node.Count());
            var request = first.Attempt.FailedStep ?? (nameOf ?? RequestKind.Of)(first.Attempt.Invocation);
            var what = isOutage
                ? FormattableString.Invariant(
                    $"every write failed from {failures[0].Time / 1e9:0.0} s on; the first error via {node.Key} was")
                : $"{request} through {node.Key} failed {(count == 1 ? "once" : $"{count} times")}"
                    + (first.Meaning is null || first.IsUnlisted
                        ? ", which no fault explains, with"
                        : " while no fault was active, with");
            var kind = isOutage ? RunKinds.WritesKeepFailing : RunKinds.KeepsFailing;
            yield return new Finding(kind, $"{what}: {first.Error}")
            {
                Node = node.Key,
                Variant = first.Signature,
                Operations = [first.Attempt.Completion.Index],
            };
        }
    }
}
