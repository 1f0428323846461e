namespace Elastickv.Node.Configuration;

/// <summary>Whose surface the node presents. It is a correct database in both profiles; bugs are defects.</summary>
public enum NodeProfile
{
    /// <summary>The design's surface, with this node's own flags, subcommands and admin calls.</summary>
    Reference,

    /// <summary>The surface of the real elastickv: its flags, admin calls, timing, replies and errors.</summary>
    Upstream,
}
