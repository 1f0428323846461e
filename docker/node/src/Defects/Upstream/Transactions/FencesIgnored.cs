using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Defect: SETNX and XADD check only the rows they write for conflicts. If another client concurrently creates the key
/// with another type, the key ends up with both types.
/// </summary>
internal sealed class FencesIgnored() : DraftDefect("U-93")
{
    protected override bool Intercepts(Request request) => (request.WordsOf("SETNX") ?? request.WordsOf("XADD")) is not null;

    protected override RowRequest? ToEntry(Draft draft, DraftCommits commits) => draft.ToRequest([]);
}
