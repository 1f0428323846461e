using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>The parsed arguments of the <c>shrink</c> command.</summary>
/// <param name="Folder">The run that showed the cause.</param>
/// <param name="Cause">The cause that smaller plans must reproduce.</param>
internal sealed record ShrinkOrder(RunFolder Folder, Plan Plan, Cause Cause, CampaignSubject Subject, TimeSpan Budget)
{
    /// <summary>The path for exporting the result as a scenario; null for none.</summary>
    public string? ScenarioPath { get; init; }

    /// <summary>
    /// Whether the run has another cause with the same failure mode, so that each needs its own shrinking journal.
    /// </summary>
    public bool SharesMechanism { get; init; }

    /// <summary>The path of the smallest plan found so far.</summary>
    public string Smallest => Path.Combine(Folder.Root, "plan.min.json");

    /// <summary>Returns the journal's path. A build other than the recorded one has a journal of its own.</summary>
    /// <param name="digest">The digest of the binary or image that is tested now.</param>
    public string FindJournal(string? digest)
    {
        var isOtherBuild = Folder.ReadSubject()?.Digest is { } recorded && recorded != digest;
        var build = isOtherBuild ? $"-{digest?.Split(':')[^1][..12]}" : "";
        return Path.Combine(Folder.Root, $"shrink-{CauseName}-{Subject.DriverName}{NodeName}{build}.jsonl");
    }

    private string CauseName => SharesMechanism ? $"{Cause.Mechanism}-{CauseDigest[..8]}" : Cause.Mechanism;

    private string CauseDigest =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Cause.Signature}\n{Cause.Known}")));

    private string NodeName => Subject.Node switch
    {
        { IsNamed: false } => "",
        { Driver: RunSubject.DockerDriver } image => image.Node.Replace('/', '-').Replace(':', '-'),
        var binary => Path.GetFileName(binary.Node),
    };
}
