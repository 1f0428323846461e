using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Sidecars;

/// <summary>
/// Checks that final sidecars match the rollout phases reached and each other. <c>created</c> and <c>local_epoch</c>
/// may differ (spec §4.2).
/// </summary>
internal static class SidecarAgreement
{
    private const string AppliedIndex = "raft_applied_index";

    private static readonly ImmutableArray<(string Field, Func<Sidecar, string> Value)> Fields =
    [
        ("version", sidecar => $"{sidecar.Version}"),
        ("active.storage", sidecar => $"{sidecar.ActiveStorage}"),
        ("active.raft", sidecar => $"{sidecar.ActiveRaft}"),
        ("storage_envelope_active", sidecar => $"{sidecar.StorageEnvelopeActive}"),
        ("storage_envelope_cutover_index", sidecar => $"{sidecar.StorageCutover}"),
        ("raft_envelope_cutover_index", sidecar => $"{sidecar.RaftCutover}"),
        (AppliedIndex, sidecar => $"{sidecar.RaftAppliedIndex}"),
        ("keys", sidecar => string.Join(' ', sidecar.Keys.Keys)),
    ];

    /// <summary>
    /// Checks that a node's key file reflects each rollout phase reached, and has a key for each enabled kind of
    /// encryption.
    /// </summary>
    public static IEnumerable<Finding> WithPhases(FoundSidecar found, ImmutableArray<string> phases)
    {
        var sidecar = found.Sidecar;
        if (phases.Contains(Phase.Bootstrapped) && (sidecar.ActiveStorage == 0 || sidecar.ActiveRaft == 0))
            yield return About(found, KeyStateKinds.SidecarBehind, "has no active keys, although keys were bootstrapped", "active");
        if (phases.Contains(Phase.Phase1) && (!sidecar.StorageEnvelopeActive || sidecar.StorageCutover == 0))
            yield return About(found, KeyStateKinds.SidecarBehind, "does not have the storage envelope enabled, although phase 1 was reached", "storage_envelope_active");
        if (phases.Contains(Phase.Phase2) && sidecar.RaftCutover == 0)
            yield return About(found, KeyStateKinds.SidecarBehind, "does not have the raft envelope enabled, although phase 2 was reached", "raft_envelope_cutover_index");
        if (sidecar.StorageEnvelopeActive && sidecar.ActiveStorage == 0)
            yield return About(found, KeyStateKinds.SidecarIllegal, "has the storage envelope active without a storage key", "active");
        if (sidecar.RaftCutover != 0 && sidecar.ActiveRaft == 0)
            yield return About(found, KeyStateKinds.SidecarIllegal, "has a raft cutover without a raft key", "active");
    }

    /// <summary>Reports every field and key in which a sidecar differs from the first one.</summary>
    /// <param name="sidecars">The sidecars of the quiescent nodes.</param>
    /// <param name="kek">Used to compare differently wrapped keys.</param>
    /// <param name="isRebuilt">Whether a sidecar's applied index came from a rebuild, and so is not compared.</param>
    public static IEnumerable<Finding> Between(
        IReadOnlyList<FoundSidecar> sidecars,
        ReadOnlyMemory<byte> kek,
        Func<FoundSidecar, bool>? isRebuilt = null)
    {
        var original = sidecars.Where(found => isRebuilt?.Invoke(found) != true).ToList();
        foreach (var other in sidecars.Skip(1))
        {
            foreach (var (field, value) in Fields)
            {
                var compared = field == AppliedIndex ? original : sidecars;
                if (compared.Contains(other) && value(other.Sidecar) != value(compared[0].Sidecar))
                    yield return Differs(compared[0], other, field, value);
            }

            foreach (var (id, key) in other.Sidecar.Keys)
            {
                if (sidecars[0].Sidecar.Keys.TryGetValue(id, out var first) && !Same(first, key))
                    yield return About(other, KeyStateKinds.SidecarDiffers, Difference(id, first, key, kek.Span) + $" the sidecar of {sidecars[0].Image.Node}", "keys", $"{id}");
            }
        }
    }

    private static bool Same(SidecarKey one, SidecarKey other) =>
        one.Purpose == other.Purpose && one.Wrapped.Span.SequenceEqual(other.Wrapped.Span);

    /// <summary>Describes how two entries for a key id differ: in purpose, wrapping or key material.</summary>
    private static string Difference(uint id, SidecarKey first, SidecarKey other, ReadOnlySpan<byte> kek)
    {
        if (first.Purpose != other.Purpose)
            return $"lists key {id} with a different purpose than";
        var (one, two) = (KeyWrap.Unwrap(kek, first.Wrapped.Span), KeyWrap.Unwrap(kek, other.Wrapped.Span));
        return one is not null && two is not null && one.AsSpan().SequenceEqual(two) ? $"holds the same key {id}, but wrapped differently than" : $"holds different key material for key {id} than";
    }

    private static Finding Differs(FoundSidecar first, FoundSidecar other, string field, Func<Sidecar, string> value) =>
        About(other, KeyStateKinds.SidecarDiffers,
            $"has {field} {value(other.Sidecar)}, but the sidecar of {first.Image.Node} has {value(first.Sidecar)}",
            field.Split('.'));

    private static Finding About(FoundSidecar found, string kind, string what, params ReadOnlySpan<string> path) => new(kind, $"the sidecar of {found.Image.Node} {what}")
    {
        Node = found.Image.Node,
        Capture = found.Image.Label,
        File = found.File.Path,
        Offset = SidecarPlace.Of(found.File, path),
        Key = string.Join('.', path!),
    };
}
