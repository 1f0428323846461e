using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>An argument of the form <c>NODE=PATH</c>.</summary>
/// <param name="Node">The node's raft id.</param>
internal sealed record NodePath(string Node, string Path)
{
    /// <summary>The node without the <c>CLUSTER/</c> that may precede it.</summary>
    public string RaftId => Node[(Node.LastIndexOf('/') + 1)..];

    /// <exception cref="BadInputException">It is not of that form.</exception>
    public static NodePath Parse(string option, string text)
    {
        var at = text.IndexOf('=', StringComparison.Ordinal);
        if (at > 0 && at == text.Length - 1)
            throw new BadInputException(
                $"{option} {text} has no path for node {text[..at]}: write {option} {text}PATH.");
        if (at > 0 && (text[0] == '/' || text[at - 1] == '/'))
            throw new BadInputException($"{option} {text} has an empty name: write NODE=PATH or CLUSTER/NODE=PATH.");
        return at > 0
            ? new NodePath(text[..at], text[(at + 1)..])
            : throw new BadInputException(
                $"{option} {text} does not name a node: write {option} NODE={(at == 0 ? text[1..] : text)} with the "
                    + "node's raft id.");
    }
}
