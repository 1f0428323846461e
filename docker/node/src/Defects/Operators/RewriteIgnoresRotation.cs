using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Rewrite;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Operators;

internal sealed class RewriteIgnoresRotation() : Defect("rewrite-ignores-rotation", "D-30")
{
    private uint _key;

    public override string Summary =>
        "A rewrite that meets a rotation goes on where it was, and leaves the rows before that under the older key.";

    public override Detector FoundBy => new("power-loss-each-operation", "key-operations");

    public override NodeSeams Plant(NodeSeams seams) => seams with { RewriteFrom = ReadCursor };

    private RewriteCursor ReadCursor(IRowReader rows, uint key)
    {
        var earlier = RewriteCursor.Read(rows, _key);
        _key = key;
        return earlier.IsFinished || RewriteCursor.Exists(rows, key) ? RewriteCursor.Read(rows, key) : earlier;
    }
}
