using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>A bug in how upstream checks some requests for conflicts, on a node with one Raft group.</summary>
internal abstract class DraftDefect(string name) : Plantable(name)
{
    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Writes)];

    public override NodeSeams Plant(NodeSeams seams) => InterceptInOneGroup(seams, groups =>
    {
        var commits = DraftCommits.Of(groups);
        return (request, stop) => Intercepts(request)
            ? commits.TryAsync(request, draft => ToEntry(draft, commits), stop)
            : Task.FromResult<byte[]?>(null);
    });

    protected abstract bool Intercepts(Request request);

    /// <summary>Builds the draft's log entry, or returns null if the bug cannot affect it.</summary>
    protected abstract RowRequest? ToEntry(Draft draft, DraftCommits commits);
}
