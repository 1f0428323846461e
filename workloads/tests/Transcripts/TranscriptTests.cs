using System.IO.Compression;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Workloads.Tests.Transcripts;

/// <summary>
/// Gives the models the recorded replies of elastickv d9a031d as histories of one process. <c>redis-8.8</c> has the
/// replies of Redis 8.8.0 to the same requests.
/// </summary>
public sealed class TranscriptTests
{
    /// <summary>Options that elastickv lacks, and malformed numbers. No workload sends them.</summary>
    private static readonly string[] NeverGenerated =
    [
        "INCR is not rejected", "SET KEEPTTL is rejected", "EXPIRE XX is rejected", "LPOP is rejected",
        "LPOS RANK returns the wrong reply", "ZADD CH is rejected", "ZADD is not rejected", "XADD is rejected",
    ];

    [TestCase("redis", "U-20")]
    [TestCase("dynamodb", "U-21")]
    [TestCase("s3", "U-22")]
    public void Every_difference_that_a_workload_can_meet_is_a_shipped_known_issue(string model, string bug)
    {
        var result = Check(model, $"{model}-elastickv");
        var causes = CauseFinder.Find(new RunRecord { History = new History([]) }, [result])
            .RemoveAll(cause => NeverGenerated.Contains(cause.First.Variant));
        var issues = KnownIssueFile.ReadShipped();

        Assert.That(
            causes.Where(cause => !issues.Any(issue => issue.Explains(cause))).Select(cause => cause.First), Is.Empty);
        Assert.That(
            issues.Single(issue => issue.Id == bug).Signature.Except(causes.Select(cause => cause.Signature)),
                Is.Empty);
    }

    [TestCase("redis", "redis-8.8")]
    [TestCase("sqs", "sqs-elastickv")]
    public void Correct_replies_are_valid(string model, string transcript)
    {
        var result = Check(model, transcript);

        Assert.That(result.Findings.Select(finding => finding.Message), Is.Empty);
        Assert.That(result.Looked["sequential-replies"], Is.GreaterThan(30));
    }

    private static CheckResult Check(string model, string transcript)
    {
        var file = $"{transcript}.jsonl.gz";
        using var packed = typeof(TranscriptTests).Assembly.GetManifestResourceStream(file)!;
        using var input = HistoryInput.Read(new GZipStream(packed, CompressionMode.Decompress), file);
        var check = (IFileHistoryCheck)HistoryModelCatalogue.Find(model)!.Begin(new CheckRequest());
        check.ReadAll(input, _ => { });
        return check.Decide(SearchLimits.Default, CancellationToken.None).Result;
    }
}
