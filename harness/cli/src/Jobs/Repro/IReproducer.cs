using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>A build on which bugs can be provoked.</summary>
internal interface IReproducer
{
    Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop);

    /// <summary>Runs a built-in scenario with these bugs marked as fixed, as CI will.</summary>
    Task<ReproResult> RunWithoutAsync(string scenario, IReadOnlyList<KnownIssue> gone, CancellationToken stop);
}
