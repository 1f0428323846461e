using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>A harmful fix of U-06: epochs are not checked after a rotation, so an old sidecar reuses nonces.</summary>
internal sealed class RotationLiftsEpochGuards() : Plantable("harmful-fix-of-u-06")
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Start = seams.Start with { ChecksEpochs = IsFirst } };

    private static bool IsFirst(Sidecar sidecar) => sidecar.Keys.Count <= 2;
}
