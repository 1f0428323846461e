using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Finds the requests that failed because a node could not decrypt what it had stored. One is enough: no load, crash or
/// partition can cause that, only a damaged disk.
/// </summary>
internal static partial class DecryptionFailures
{
    private const RegexOptions Options =
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    public static bool IsOne(string? error) => error is not null && Failure().IsMatch(error) && !Other().IsMatch(error);

    public static IEnumerable<Finding> Find(RunRecord run, List<Attempt> attempts)
    {
        var damaged = DamagedDisk.FindAll(run);
        return
            from attempt in attempts
            let reply = attempt.Completion
            where IsOne(reply.Error) && !run.ExcusedFailures.Contains(reply.Index)
            where !damaged.Exists(disk => disk.MayHaveServed(attempt))
            let error = ImproperErrors.SignatureOf(reply) ?? ErrorSignature.Of(reply.Error!)
            group reply by (reply.Node, Error: error) into same
            let message = $"decryption failed for {same.Count()} of the requests through {same.Key.Node}, although no "
                + $"damaged disk served them, with: {same.First().Error}"
            select new Finding(RunKinds.KeepsFailing, message)
            {
                Node = same.Key.Node,
                Variant = same.Key.Error,
                Operations = [same.First().Index],
            };
    }

    [GeneratedRegex(
        @"\bdecrypt|message authentication|integrity check|tag mismatch|unknown key_id|envelope (shorter|version)",
        Options,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Failure();

    /// <summary>A halt is reported as a stop, and a key service may be unreachable.</summary>
    [GeneratedRegex(@"\b(halt|kek|kms|vault)\b", Options, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Other();
}
