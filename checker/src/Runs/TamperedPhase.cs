using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Determines a node's rollout state when its sidecar was tampered with. Safety checks differ by phase, so the same
/// start can be a known bug in one phase and a new bug in another.
/// </summary>
internal static class TamperedPhase
{
    public static FindingFact? Find(RunRecord run, RunEvent start)
    {
        var kept = run.Timeline.Where(entry => entry.Time < start.Time && entry.Nodes.SequenceEqual(start.Nodes))
            .Select(entry => entry.Data)
            .LastOrDefault(data => data is SidecarKept or NodeStarted { Result: StartResult.Ready });
        if (kept is not SidecarKept { Content: var content })
            return null;
        return SidecarReader.Read(DiskFile.Of(DataPaths.Sidecar, Encoding.UTF8.GetBytes(content)), out _) switch
        {
            { RaftCutover: 0 } => FindingFact.BeforeRaftCutover,
            { } sidecar when EndsWithStorageRotation(run, sidecar) => FindingFact.EncryptedStorageRotation,
            _ => null,
        };
    }

    private static bool EndsWithStorageRotation(RunRecord run, Sidecar sidecar) => run.Timeline
        .SkipWhile(entry => entry is not { Name: "enable-raft-envelope", Data: RolloutEnded })
        .Select(entry => entry.Data).OfType<RolloutEnded>()
        .LastOrDefault(step => step.StorageKey == sidecar.ActiveStorage || step.RaftKey == sidecar.ActiveRaft)
        is { StorageKey: not null };
}
