using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>A node's failure to start because of invalid flags, regardless of its disk contents.</summary>
/// <param name="Reason">The output line that reports the error.</param>
internal sealed partial record FlagRejection(string Node, string Reason)
{
    /// <summary>Recognizes the errors of Go's flag package and the node's checks of how flags combine.</summary>
    public static FlagRejection? Find(string node, NodeExit? exit) =>
        exit?.Output.Append(exit.LastLine ?? "").FirstOrDefault(line => Pattern().IsMatch(line)) is { } reason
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

    [GeneratedRegex(
        @"flag provided but not defined: -|flag needs an argument: -|bad flag syntax: |invalid (boolean )?value .*for (flag )?-\w"
        + @"|\bflags? --\w+ (and --\w+ are mutually|requires|cannot be combined|must include|is required|local address)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Pattern();
}
