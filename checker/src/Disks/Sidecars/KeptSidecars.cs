using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Sidecars;

/// <summary>Checks the sidecars that the suite later repaired or replaced. No final capture shows their bugs.</summary>
internal static class KeptSidecars
{
    public static IEnumerable<Finding> Check(RunRecord run, ExpectedSidecar expected, bool mayRetire) =>
        (from recorded in run.Timeline
         where recorded.Data is SidecarKept
         let node = recorded.Nodes.FirstOrDefault()
         from flaw in FindFlaws(run, (SidecarKept)recorded.Data!, expected, mayRetire)
         select new Finding(flaw.Kind, $"before the suite changed it, the sidecar of {node} {flaw.What}")
         {
             Node = node,
             Time = recorded.Time,
             Key = flaw.Field,
         }).DistinctBy(finding => (finding.Kind, finding.Node, finding.Key));

    private static IEnumerable<(string Kind, string What, string? Field)> FindFlaws(
        RunRecord run, SidecarKept kept, ExpectedSidecar expected, bool mayRetire)
    {
        var file = DiskFile.Of(DataPaths.Sidecar, Encoding.UTF8.GetBytes(kept.Content));
        if (SidecarReader.Read(file, out var error) is not { } sidecar)
        {
            if (!SidecarReader.IsOfLaterVersion(file))
                yield return (KeyStateKinds.SidecarIllegal, $"could not be read: {error}", null);
            yield break;
        }

        foreach (var (id, key) in sidecar.Keys)
        {
            if (run.CanUnwrap && run.Unwrap(key.Wrapped.Span) is null)
                yield return (
                    EnvelopeKinds.KeyUnwrap, $"had a key {id} that cannot be unwrapped with the KEK", $"keys.{id}");
        }

        var applied = Math.Max(kept.Snapshot, sidecar.RaftAppliedIndex);
        foreach (var (what, field) in expected.DifferencesAt(applied, sidecar, mayRetire))
            yield return (ReplicaKinds.SidecarNotAsLogged, what, field);
    }
}
