using Elastickv.Jepsen.Checker.Disks.Claims;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Replicas;

/// <summary>
/// Finds stored rows that no Raft entry wrote, even if all replicas have them. Needs every log entry since the log
/// began or since an earlier snapshot.
/// </summary>
/// <param name="told">Key digests of the rows that <see cref="ReplicaDiff"/> already reported.</param>
internal sealed class UnloggedRows(LoggedVersions log, HashSet<UInt128> told, AuditNotes notes)
{
    /// <summary>Decides whether undecoded log entries can explain an extra row.</summary>
    public EntryClaims? Claims { get; init; }

    public void Judge(IReadOnlyList<ReplicaState> states, CancellationToken cancellationToken)
    {
        foreach (var state in states)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (log.HasAll(LoggedVersions.First, state.Index))
                Compare(before: null, state);
            else if (!log.NeedsBeginning && states.Where(other => IsBefore(other, state) && log.HasAll(other.Index + 1, state.Index)).MaxBy(other => other.Index) is { } before)
                Compare(before, state);
            else
                notes.NotApplicable("rows-from-log",
                    $"the logs do not cover every write up to index {state.Index}, so {state.File} of {state.Node} was "
                        + "not checked for rows that no entry wrote");
        }
    }

    private static bool IsBefore(ReplicaState other, ReplicaState state) =>
        other.IsSnapshot && other.Node == state.Node && (other.Index < state.Index || (other.Index == state.Index && !state.IsSnapshot));

    private void Compare(ReplicaState? before, ReplicaState state)
    {
        notes.Count("states-explained-by-log");
        var unexplained = state.Read().Where(row => row.Kind == RowKind.Version && !log.MayHaveWritten(row)).Select(RowDigest.OfKey).ToHashSet();
        unexplained.ExceptWith(told);
        if (unexplained.Count > 0 && before is not null)
            unexplained.ExceptWith(before.Read().Select(RowDigest.OfKey));
        if (unexplained.Count == 0)
            return;
        var logged = new Lazy<HashSet<string>>(() =>
            [.. state.Read().Where(row => row.IsUnlisted && log.MayHaveWritten(row)).Select(UnlistedRows.FindPrefix)]);
        var since = before is null ? "its beginning" : $"the snapshot at index {before.Index}";
        foreach (var row in state.Read().Where(row => unexplained.Contains(RowDigest.OfKey(row))))
        {
            if (Claims?.Explain(state, PrintableKey.Of(row.UserKey.Span), isAdded: true) == true)
                continue;
            if (row.IsUnlisted && !logged.Value.Contains(UnlistedRows.FindPrefix(row)))
                UnlistedRows.ReportLocal(row, notes);
            else if (!UnlistedRows.TryReportDifference(row, notes))
                Found(state, row, since);
        }
    }

    private void Found(ReplicaState state, StoredRow row, string since) => notes.Violation(ReplicaKinds.RowNotLogged, state.Node, kind => new Finding(
        kind,
            $"{state.Node}, at index {state.Index}, holds version {row.CommitTimestamp} of "
                + $"{PrintableKey.Of(row.UserKey.Span)}, which no log entry writes, although the log is complete since "
                + $"{since}{Claims?.Cite(PrintableKey.Of(row.UserKey.Span))}")
    {
        Node = state.Node,
        Capture = state.Label,
        File = state.File,
        Offset = row.Offset,
        Key = PrintableKey.Of(row.UserKey.Span),
    });
}
