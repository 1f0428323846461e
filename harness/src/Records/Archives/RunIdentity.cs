using System.Security.Cryptography;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>What tells one run from every other, and one judgement of it from the next.</summary>
/// <param name="Fingerprint">Of the run: it stays when the folder is moved, renamed or judged again.</param>
/// <param name="Judgement">Of its <c>verdict.json</c>.</param>
public sealed record RunIdentity(string Fingerprint, string Judgement)
{
    private const string AtTheStart = "{\"time\":0,";

    /// <exception cref="StoreException">The folder holds no run, or one that cannot be told from others or was not judged.</exception>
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
