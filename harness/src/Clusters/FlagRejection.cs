using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>A node's failure to start because of invalid flags, regardless of its disk contents.</summary>
/// <param name="Reason">The output line that reports the error.</param>
internal sealed record FlagRejection(string Node, string Reason)
{
    /// <summary>Returns null if the node ended for another reason.</summary>
    public static FlagRejection? Find(string node, NodeExit? exit) =>
        exit?.Output.Append(exit.LastLine ?? "").FirstOrDefault(LogLines.RejectedFlag.IsMatch) is { } reason
            ? new FlagRejection(node, reason)
            : null;

    /// <summary>
    /// Creates an exception that attributes the error to the user if they added arguments, and otherwise to the suite.
    /// </summary>
    public Exception ToException(bool hasUserArguments) => hasUserArguments
        ? new ClusterException($"{Node} rejected its command line ({Reason}): fix --node-arg or --defect")
        : new NodeFlagsException(
            $"{Node} rejected the command line that the suite generated ({Reason}): this suite does not support that "
            + "build");
}
