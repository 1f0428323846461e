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
[Category("Slow")]
internal sealed class TranscriptTests
{
    /// <summary>Options that elastickv lacks, and malformed values. No workload sends them.</summary>
    private static readonly string[] NeverGenerated =
    [
        "INCR is not rejected", "SET KEEPTTL is rejected", "EXPIRE XX is rejected", "LPOP is rejected",
        "LPOS RANK returns the wrong reply", "ZADD CH is rejected", "ZADD is not rejected", "XADD is rejected",
        "an empty or mistyped index key is accepted", "DeduplicationScope is ignored without partitions",
    ];

    /// <summary>The parts of C-01 and U-35 that main has fixed. No entry matches them.</summary>
    private static readonly string[] Fixed =
    [
        "SADD leaves the wrong TTL", "HSET leaves the wrong TTL", "HDEL leaves the wrong contents",
        "SREM leaves the wrong contents", "SET leaves the wrong length", "HGET is not rejected", "GET is not rejected",
    ];

    [TestCase("redis-elastickv", "C-01 C-02 C-03 U-20 U-20 U-20 U-20 U-20")]
    [TestCase("redis-scripts", "U-36")]
    [TestCase("dynamodb-elastickv", "U-21 U-21")]
    [TestCase("dynamodb-more", "U-21 U-33 U-34")]
    [TestCase("s3-elastickv", "U-22")]
    [TestCase("sqs-more", "U-32")]
    public void Every_difference_that_a_workload_can_meet_is_a_shipped_known_issue(string transcript, string bugs)
    {
        var result = Check(transcript.Split('-')[0], transcript);
        var causes = CauseFinder.Find(new RunRecord { History = new History([]) }, [result])
            .RemoveAll(cause => NeverGenerated.Concat(Fixed).Contains(cause.First.Variant));
        var issues = KnownIssueFile.ReadShipped();

        Assert.That(result.Findings.Where(finding => finding.IsDoubt), Is.Empty);
        Assert.That(
            causes.Select(cause =>
                issues.FirstOrDefault(issue => issue.Signature.Contains(cause.Signature!))?.Id ?? cause.Signature),
            Is.EquivalentTo(bugs.Split(' ')));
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
