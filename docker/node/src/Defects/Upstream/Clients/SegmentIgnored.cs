using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed class SegmentIgnored() : Defect("segment-ignored", "U-33")
{
    public override string Summary => "Every segment of a DynamoDB Scan returns the whole table.";

    public override Detector FoundBy => new("bulk-operations", "dynamodb-tables");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        JsonServices = service => new RequestRewriting(service, request =>
        {
            request.Remove("Segment");
            request.Remove("TotalSegments");
        }),
    };
}
