using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Attempts to reproduce known bugs on one node build.</summary>
internal interface IReproducer
{
    Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop);

    /// <summary>Runs a built-in scenario with these bugs marked as fixed, as CI will.</summary>
    Task<ReproResult> RunWithoutAsync(string scenario, IReadOnlyList<KnownIssue> gone, CancellationToken stop);
}
