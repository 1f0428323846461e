using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Asks whether an operation keeps failing with the same error on a healthy cluster. Timeouts and proper answers, such as
/// <c>BUSY</c>, <c>NOTLEADER</c> and conflicts, never count. A failed decryption counts at once.
/// </summary>
/// <param name="nameOf">Names the request that an invocation sends; null for its function and key.</param>
public sealed class PersistentErrorChecker(Func<Operation, string>? nameOf = null) : IChecker
{
    private const long Second = 1_000_000_000;
    private const int MinFailures = 10;

    /// <summary>In how many different seconds an error must occur. Writes may be held back briefly after an election.</summary>
    private const int MinSecondsOfReads = 3, MinSecondsOfWrites = 5;

    /// <summary>At least one in so many requests of a kind through a node must fail.</summary>
    private const int OneIn = 5;

    public string Name => "persistent-errors";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var attempts = Attempt.Pair(run.History, ClientRequest.Of);
        var health = new ClusterHealth(run, new HealthyTime(run, attempts));
        var signatures = new Dictionary<(string, string?), string?>();
        var replies = attempts.Where(attempt => !run.ExcusedFailures.Contains(attempt.Completion.Index)).Select(Classify).ToList();
        var errors = replies.Where(reply => reply.Signature is not null)
            .GroupBy(reply => reply.Signature!, StringComparer.Ordinal)
            .ToList();
        var findings = new List<Finding>();
        foreach (var error in errors)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var failures = error.Where(reply => health.OwesService(reply.Time, reply.IsWrite)).ToList();
            if (IsPersistent(failures, replies, health))
                findings.AddRange(
                    FindOutage(failures, replies) is { } outage
                        ? Describe(outage, isOutage: true)
                        : Describe(failures, isOutage: false));
        }

        findings.AddRange(DecryptionFailures.Find(run, attempts));
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add("operations", replies.Count)
            .Add("errors", errors.Sum(error => error.LongCount()));
        return new CheckResult(
            Name,
            findings.Count == 0 ? Verdict.Valid : Verdict.Invalid,
            [.. findings.DistinctBy(finding => (finding.Variant, finding.Node))],
            looked);

        Reply Classify(Attempt attempt)
        {
            var operation = attempt.Completion;
            if (!signatures.TryGetValue((operation.Function, operation.Error), out var signature))
                signatures[(operation.Function, operation.Error)] = signature = ImproperErrors.SignatureOf(operation);
            return new Reply(attempt.Invocation, operation, signature);
        }
    }

    private static bool IsPersistent(List<Reply> failures, List<Reply> replies, ClusterHealth health)
    {
        var needed = failures.TrueForAll(reply => !reply.IsWrite) ? MinSecondsOfReads : MinSecondsOfWrites;
        var seconds = failures.Select(reply => reply.Time / Second).ToHashSet();
        if (failures.Count < MinFailures || seconds.Count < needed)
            return false;
        var requests = replies
            .Where(reply => seconds.Contains(reply.Time / Second) && health.OwesService(reply.Time, reply.IsWrite))
            .CountBy(reply => reply.Route)
            .ToDictionary();
        return failures.CountBy(reply => reply.Route)
            .Where(route => route.Value * OneIn >= requests[route.Key])
            .Sum(route => route.Value) >= MinFailures;
    }

    /// <summary>
    /// If no write succeeded while writes kept failing, returns the failures with the first error of that outage, which
    /// may have begun during a fault. Later errors follow from the first.
    /// </summary>
    private static List<Reply>? FindOutage(List<Reply> failures, List<Reply> replies)
    {
        var writes = replies.FindAll(reply => reply.IsWrite);
        var last = failures.FindLast(reply => reply.IsWrite);
        if (last is null)
            return null;
        var begin = writes.FindLast(reply => reply.Operation.Type == OperationType.Ok && reply.Time < last.Time)?.Time ?? long.MinValue;
        if (failures.Count(reply => reply.IsWrite && reply.Time > begin) * 2 <= failures.Count)
            return null;
        return writes
            .Where(reply => reply.Signature is not null && reply.Time > begin && reply.Time <= last.Time)
            .GroupBy(reply => reply.Signature, StringComparer.Ordinal)
            .FirstOrDefault(error => error.Skip(MinFailures - 1).Any())?.ToList();
    }

    private IEnumerable<Finding> Describe(List<Reply> failures, bool isOutage)
    {
        foreach (var node in failures.GroupBy(reply => reply.Operation.Node, StringComparer.Ordinal))
        {
            var first = node.First();
            var request = (nameOf ?? RequestKind.Of)(first.Invocation);
            var what = isOutage
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"every write failed from {failures[0].Time / 1e9:0.0} s on; the first error via {node.Key} was")
                : string.Create(
                    CultureInfo.InvariantCulture,
                    $"{request} through {node.Key} failed {node.Count()} times while no fault was active, with");
            yield return new Finding(
                isOutage ? RunKinds.WritesKeepFailing : RunKinds.KeepsFailing,
                $"{what}: {first.Operation.Error}")
            {
                Node = node.Key,
                Variant = first.Signature,
                Operations = [first.Operation.Index],
            };
        }
    }

    /// <summary>A completion, with the signature of its error if that is improper.</summary>
    private sealed record Reply(Operation Invocation, Operation Operation, string? Signature)
    {
        public long Time => Operation.Time;

        public bool IsWrite { get; } = !ReadingCalls.OnlyReads(Operation.Function, Operation.Value);

        public (string? Node, string Kind) Route => (Operation.Node, RequestKind.Of(Operation));
    }
}
