using Elastickv.Node.Admin.Recovery;

namespace Elastickv.Node.Admin.CommandLine;

/// <summary>
/// <c>admin encryption backup verify</c>: checks offline that a copy of a node's files is restorable.
/// </summary>
internal static class BackupCommand
{
    public static Task VerifyAsync(AdminContext context)
    {
        var directory = context.Text("dir");
        var sidecar = context.TextOr("encryptionSidecarPath", Path.Combine(directory, "keys.json"));
        var groups = Directory.Exists(directory) ? Directory.GetDirectories(directory, "group-*") : [];
        var report = groups.DefaultIfEmpty(directory)
            .Select(group => new BackupVerification(group, sidecar, context.KekIfAny).Run())
            .Aggregate((all, one) => all with
            {
                SealedValues = all.SealedValues + one.SealedValues,
                ClearValues = all.ClearValues + one.ClearValues,
                SealedLogEntries = all.SealedLogEntries + one.SealedLogEntries,
                Snapshots = all.Snapshots + one.Snapshots,
            });
        return context.WriteAsync(report.IsEncrypted
            ? $"backup ok keys={report.Keys} sealed_values={report.SealedValues} clear_values={report.ClearValues} sealed_log_entries={report.SealedLogEntries} snapshots={report.Snapshots}"
            : "backup ok: never encrypted");
    }
}
