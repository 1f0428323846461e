namespace Elastickv.Node.Configuration;

/// <summary>
/// The external behavior that the node presents. It is a correct database in both profiles unless defects are planted.
/// </summary>
public enum NodeProfile
{
    /// <summary>The design's behavior, with this node's own flags, subcommands and admin calls.</summary>
    Reference,

    /// <summary>Imitates the real elastickv's flags, admin calls, timing, replies and errors.</summary>
    Upstream,
}
