using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// The entries of SETNX and XADD list nothing that they read, so they conflict only through the rows that they write.
/// Another client can meanwhile create the key with another type, and then it has both.
/// </summary>
internal sealed class FencesIgnored() : DraftDefect("U-93")
{
    protected override bool Intercepts(Request request) => (request.WordsOf("SETNX") ?? request.WordsOf("XADD")) is not null;

    protected override RowRequest? ToEntry(Draft draft, DraftCommits commits) => draft.ToRequest([]);
}
