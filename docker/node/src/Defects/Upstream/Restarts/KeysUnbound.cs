using Elastickv.Node.Defects.Start;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: a node starts even if two wrapped keys in its sidecar are swapped, because nothing binds a key to its id.
/// </summary>
internal sealed class KeysUnbound() : Plantable("U-64")
{
    public override IEnumerable<Defect> Includes => [new ExchangedKeysAccepted(), new SealedEntriesOpened()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
