using System.Text;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Parsing;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Parsing;

internal sealed class LastListsTests
{
    [TestCase(1, "x[1,2,3,4,5]}", "[1 2 3 4 5]", 12)]
    [TestCase(2, "x[6,7]}", "[6 7]", 6)]
    [TestCase(1, "x[1,2]}", null, 1)]
    [TestCase(3, "x[6,7]}", null, 1)]
    public void Only_the_last_list_of_the_same_process_is_repeated(int process, string text, string? expected, int end)
    {
        var lists = new LastLists();
        lists.Keep(1, "[1,2]"u8, OperationValue.Of(1, 2));
        lists.Keep(1, "[1,2,3,4,5]"u8, OperationValue.Of(1, 2, 3, 4, 5));
        lists.Keep(2, "[6,7]"u8, OperationValue.Of(6, 7));
        var at = 1;

        var repeated = lists.TryRepeat(process, Encoding.ASCII.GetBytes(text), ref at, out var list) ? list.ToString() : null;

        Assert.That((repeated, at), Is.EqualTo((expected, end)));
    }
}
