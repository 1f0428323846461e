using Elastickv.Node.Defects.Start;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>Nothing binds a wrapped key to its id, so a node starts with two of them exchanged.</summary>
internal sealed class KeysUnbound() : Plantable("U-64")
{
    public override IEnumerable<Defect> Includes => [new ExchangedKeysAccepted(), new SealedEntriesOpened()];

    public override NodeSeams Plant(NodeSeams seams) => seams;
}
