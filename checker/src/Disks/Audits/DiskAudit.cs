using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Accounts;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>
/// The set of checkers that need only disk images, such as those for cleartext values, leaked keys and reused nonces.
/// </summary>
public static class DiskAudit
{
    /// <summary>The disk checkers, in the order of a report.</summary>
    public static ImmutableArray<IChecker> Checkers { get; } =
    [
        new CanaryScanChecker(),
        new PerClusterChecker(new EnvelopeChecker(), new BackupChecker()),
        new NonceChecker(),
        new PerClusterChecker(new ReplicaChecker()),
        new PerClusterChecker(new RegistryChecker()),
        new PerClusterChecker(new SidecarChecker()),
        new AccountChecker(),
    ];

    /// <summary>
    /// Runs every disk checker and returns the results in report order. Unlike a checker alone, this first switches off
    /// the checks whose formats the disks do not have.
    /// </summary>
    public static ImmutableArray<CheckResult> Run(RunRecord run, CancellationToken cancellationToken)
    {
        var controlled = FormatControl.Apply(run);
        return [.. Checkers.Select(checker => checker.Check(controlled, cancellationToken))];
    }
}
