using Elastickv.Node.Defects.Upstream.Restarts;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: a rotation is proposed although the key service fails, and every node halts when it cannot unwrap the key.
/// After a storage rotation only its proposer starts again: the others have no registry row under the new key.
/// </summary>
internal sealed class OutageHaltsRotation() : Plantable("U-144")
{
    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Cipher), nameof(StartSteps.CheckRegistry)];

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Admin = seams.Admin with { CheckRotation = IgnoreOutage },
        Cipher = parts => seams.Cipher(parts with { WaitsForKeyService = false }),
        Start = seams.Start with { CheckRegistry = seams.Start.CheckRegistry + Check },
    };

    private static void IgnoreOutage(Action check)
    {
        try
        {
            check();
        }
        catch (KeyServiceException)
        {
            // Upstream first unwraps the key when it applies the entry.
        }
    }

    /// <summary>
    /// Upstream refuses after its replay. Refusing before it leaves the rotation unapplied, so that every later start
    /// is refused too, without U-06.
    /// </summary>
    private static void Check(StartState start)
    {
        var last = CommittedEntries.After(start, Math.Max(start.Rows.AppliedIndex, start.Sidecar.RaftAppliedIndex))
            .Select(entry => Rotations.Find(entry.Payload))
            .FirstOrDefault(rotation => rotation?.Purpose == Purpose.Storage);
        if (last is not null)
            RegistryRowGuard.Require(start, last.DekId);
    }
}
