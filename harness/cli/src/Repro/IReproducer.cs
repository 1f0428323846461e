using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Cli.Repro;

/// <summary>A build on which bugs can be provoked.</summary>
internal interface IReproducer
{
    Task<ReproResult> ProvokeAsync(KnownIssue issue, CancellationToken stop);

    /// <summary>Makes an ordinary run without the entries of fixed bugs, as CI will.</summary>
    Task<ReproResult> RunWithoutAsync(IReadOnlyList<KnownIssue> gone, CancellationToken stop);
}
