using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Launch.KnownIssues;

/// <summary>Finds out which listed bugs the build under test has. It is thread-safe.</summary>
internal interface IBugTrials
{
    /// <summary>Returns what this command and earlier ones have found out, without trying anything.</summary>
    Task<Confirmations> ReadAsync(CancellationToken stop);

    /// <summary>Tries a bug that is about to excuse something, unless it has shown. A command does that once.</summary>
    /// <param name="queue">Null if the caller is an item of the queue, whose place the trial then takes.</param>
    Task<Confirmations> ConfirmAsync(KnownIssue issue, WorkQueue? queue, CancellationToken stop);

    /// <summary>Records that a bug has shown in its own scenario. A run of another build does not count.</summary>
    Task AddSightingAsync(KnownIssue issue, RunSubject tested, CancellationToken stop);
}
