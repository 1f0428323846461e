using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Builds signatures: <c>mechanism</c> or <c>mechanism: variant</c>. Known-issue files depend on their spelling.</summary>
internal static class Signatures
{
    public const string ClearLog = "cleartext: raft-log";
    public const string ClearStore = "cleartext: store";
    public const string ClearSnapshots = "cleartext: snapshots";
    public const string CorruptEntry = "entry-corrupt";

    public static string Of(Mechanism mechanism, Finding finding)
    {
        if (mechanism.Scope == MechanismScope.Node)
            return Join(Cause.NodeDown, finding.Variant);
        return Join(mechanism.Name, mechanism.DependsOnPlace ? PlaceOf(mechanism, finding) : null, finding.Variant);
    }

    public static string Join(params string?[] parts) => string.Join(": ", parts.Where(part => !string.IsNullOrEmpty(part)));

    private static string? PlaceOf(Mechanism mechanism, Finding finding) =>
        finding.File is null ? null : Places.Of(finding.KnownFile ?? finding.File) switch
        {
            _ when finding.Capture is CaptureLabel.Exports or CaptureLabel.Printed => "export",
            Place.RaftLog => "raft-log",
            Place.Store => "store",

            // A snapshot copies the store's envelopes. Only cleartext can be a bug of its own there.
            Place.Snapshots => mechanism.Name == MechanismCatalogue.Cleartext ? "snapshots" : "store",
            Place.NodeLog => "node-log",
            _ => "other-files",
        };
}
