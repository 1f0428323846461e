using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Attempts to reproduce known bugs on one node build.</summary>
internal interface IReproducer
{
    Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop);
}
