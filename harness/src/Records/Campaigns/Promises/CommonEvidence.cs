using Elastickv.Jepsen.Checker.Runs;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Promises;

/// <summary>Checker counters that serve as evidence for several guarantees.</summary>
internal static class CommonEvidence
{
    public static readonly PromiseEvidence Rows = new("envelopes", "opened-rows", "rows decrypted");
    public static readonly PromiseEvidence Entries = new("envelopes", "opened-entries", "log entries decrypted");
    public static readonly PromiseEvidence Values = new("canary-scan", "canaries", "values searched for");
    public static readonly PromiseEvidence Sidecars = new("sidecars", "sidecars", "sidecars checked");
    public static readonly PromiseEvidence Writes = new("durable", "acknowledged-writes", "acknowledged writes");
    public static readonly PromiseEvidence Starts = new("refusals", "starts", "starts");
    public static readonly PromiseEvidence LiveNodes = new("live", "nodes", "nodes written through afterwards");

    /// <summary>The count of starts with tampered files, after each of which the suite repairs the node.</summary>
    public static readonly PromiseEvidence TamperedStarts =
        new("refusals", "tampered-starts", "starts that had to be refused");

    public static PromiseEvidence Refused(string fault) =>
        new("admin", AdminChecker.RefusedCount(fault), $"refused calls of {fault}");
}
