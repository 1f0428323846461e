using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class IndependentWritesTests
{
    [Test]
    public void A_later_write_of_a_skipped_key_is_independent_unless_a_chain_of_conflicts_reaches_it()
    {
        var skipped = Write("k", start: 5, commit: 10);
        var refused = Write("k", start: 8, commit: 20);
        refused.Written.Clear();
        var reader = Write("other", start: 25, commit: 35);
        reader.Reads.Add("k");
        LoggedRequest[] log = [Write("k", 1, 2), skipped, refused, Write("k", 15, 30), reader, Write("k", 30, 40)];

        Assert.That(IndependentWrites.Find(log, [skipped]).Select(row => row.Version), Is.EquivalentTo([2ul, 40ul]));
    }

    private static LoggedRequest Write(string key, ulong start, ulong commit)
    {
        var request = new LoggedRequest { Start = start, Commit = commit, Rows = [new Mutation(key, [1])] };
        request.Written.Add(new RowVersion(request.Rows[0], commit, request, previous: null));
        return request;
    }
}
