using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Dynamo.Operations;

/// <summary>One item before and after a write.</summary>
/// <param name="Old">Null if the item did not exist.</param>
/// <param name="New">Null if deleted; the same instance as <c>Old</c> if unchanged.</param>
internal sealed record ItemChange(byte[] Row, JsonObject? Old, JsonObject? New)
{
    public void Write(WriteView view)
    {
        if (New is null && Old is not null)
            view.Delete(Row);
        else if (New is not null && !ReferenceEquals(New, Old))
            view.Put(Row, Json.Bytes(New).Span);
    }
}
