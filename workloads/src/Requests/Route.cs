namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The cluster that a sequence goes to. Its last node gets the requests, and node N leads group N.</summary>
/// <param name="Description">What a cause says about it.</param>
internal sealed record Route(int Nodes, int Groups, string Description)
{
    public static readonly Route Direct = new(1, 1, "");
    public static readonly Route Follower = new(2, 1, " through a follower");
    public static readonly Route SplitLeaders = new(2, 2, " at the leader of the second of two groups");
}
