using Elastickv.Jepsen.Checker.Formats.Wal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Wal;

internal sealed class LogTermsTests
{
    [TestCase("11 21 32", ExpectedResult = "(1, 2, 1) (3, 3, 2); -112-")]
    [TestCase("11 31", ExpectedResult = "(1, 1, 1) (3, 3, 1); -1-1-")]
    [TestCase("11 21 32 23", ExpectedResult = "(1, 1, 1) (2, 2, 3); -13--")]
    [TestCase("11 22 32 23", ExpectedResult = "(1, 1, 1) (2, 2, 3); -13--")]
    public string Writing_an_entry_replaces_all_entries_from_its_index_on(string entries)
    {
        var terms = new LogTerms();
        foreach (var entry in Hex(entries))
            terms.Write(entry / 16u, entry % 16u);
        return $"{Listed(terms.Runs)}; {string.Concat(Enumerable.Range(0, 5).Select(index => terms.At((ulong)index) is { } term ? $"{term}" : "-"))}";
    }
}
