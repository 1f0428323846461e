using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Parsing;

internal sealed class ListScannerTests
{
    private const string Before = "before,";

    [Test]
    public void A_list_is_parsed_correctly_regardless_of_the_two_before_it()
    {
        string[] lists = ["[]", "[1]", "[12]", "[123]", "[1,2]", "[1,3]", "[1,23]", "[1,2,3]", "[2]"];
        foreach (var three in lists.SelectMany(first => lists.SelectMany(second => lists.Select(third => new[] { first, second, third }))))
            Assert.That(string.Concat(Read(three).Lists), Is.EqualTo(string.Concat(three)));
    }

    [Test]
    public void The_text_of_the_longest_list_is_kept_to_compare_the_next_with()
    {
        var kept = Read("[1]", "[1,20,3]", "[1,20]", "[1,20,3,4]").Kept;

        Assert.That((kept.BranchCount, Encoding.ASCII.GetString(kept[0].Text)), Is.EqualTo((1, "1,20,3,4")));
    }

    [Test]
    public void A_list_may_be_long()
    {
        var list = $"[{string.Join(',', Enumerable.Range(0, 200))}]";

        Assert.That(Read(list, list).Lists, Is.All.EqualTo(list));
    }

    [Test]
    public void The_scanner_declines_malformed_or_unsupported_lists([Values("[]", "[1]", "[1,2]")] string known)
    {
        string[] texts = ["", "[", "7]", "(1]", "[1", "[1,", "[1,2", "[1,]", "[,1]", "[1}", "[1 2]", "[1,,2]", "[-1]", "[[1]]", "[\"a\"", "[\"a\" \"b\"]"];

        Assert.That(texts.Where(text => Read(known, text).Lists[1] is not null), Is.Empty);
    }

    /// <summary>Reads lists of one key, and writes them down again; null for what is not taken.</summary>
    private static (List<string?> Lists, ListReads Kept) Read(params string[] texts)
    {
        var table = new TransactionTable(TransactionModel.ListAppend);
        var scanner = new ListScanner(table);
        var lists = new List<string?>();
        foreach (var text in texts)
        {
            var at = Before.Length;
            var isTaken = scanner.TryRead(0, Encoding.ASCII.GetBytes(Before + text), ref at, out var read);
            Assert.That(at - Before.Length, Is.EqualTo(isTaken ? text.Length : 0), text);
            lists.Add(isTaken ? $"[{string.Join(',', table.Lists.Elements(read).ToArray().Select(code => table.Codes.ValueOf(code).Integer))}]" : null);
        }

        return (lists, table.Lists);
    }
}
