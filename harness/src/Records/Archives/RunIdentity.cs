using System.Security.Cryptography;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>The hashes that identify a run and the version of its verdict.</summary>
/// <param name="Fingerprint">The run's hash, unchanged by moving or rechecking it.</param>
/// <param name="Judgement">The hash of <c>verdict.json</c>.</param>
internal sealed record RunIdentity(string Fingerprint, string Judgement)
{
    private const string AtTheStart = "{\"time\":0,";

    /// <exception cref="StoreException">The folder has no plan or verdict, or the run never started.</exception>
    public static RunIdentity Of(RunFolder folder)
    {
        if (!File.Exists(folder.Plan))
            throw new StoreException($"{folder.Root} holds no run: there is no plan.json.");
        if (!File.Exists(folder.Verdict))
            throw new StoreException($"{folder.Root} has no verdict yet: judge it first.");
        // The first event that has a time has it to the nanosecond: no two runs share that, not even of the same plan.
        var first = File.Exists(folder.Timeline) ? File.ReadLines(folder.Timeline).FirstOrDefault(line => !line.StartsWith(AtTheStart, StringComparison.Ordinal)) : null;
        if (first is null)
            throw new StoreException($"{folder.Root} is a run that never started, so there is nothing to archive.");
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        digest.AppendData(File.ReadAllBytes(folder.Plan));
        digest.AppendData(System.Text.Encoding.UTF8.GetBytes(first));
        return new RunIdentity(Convert.ToHexStringLower(digest.GetHashAndReset()), Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(folder.Verdict))));
    }
}
