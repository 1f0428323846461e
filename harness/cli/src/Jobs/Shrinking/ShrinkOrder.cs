using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Shrinking;

/// <summary>What the user asked for.</summary>
/// <param name="Folder">The run that showed the cause.</param>
/// <param name="Plan">Its plan.</param>
/// <param name="Cause">What a smaller plan must show, too.</param>
/// <param name="Subject">What it is tried on.</param>
/// <param name="Budget">How long all of it may take.</param>
internal sealed record ShrinkOrder(RunFolder Folder, Plan Plan, Cause Cause, CampaignSubject Subject, TimeSpan Budget)
{
    /// <summary>Where the result is saved as a scenario file; null for nowhere.</summary>
    public string? ScenarioPath { get; init; }

    /// <summary>Whether the run has another cause of the same mechanism, which needs a journal of its own.</summary>
    public bool SharesMechanism { get; init; }

    /// <summary>The smallest plan so far.</summary>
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
