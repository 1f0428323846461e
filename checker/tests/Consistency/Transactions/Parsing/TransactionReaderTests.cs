using System.Text;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Benchmarks;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Descriptions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Parsing;

internal sealed class TransactionReaderTests
{
    [Test]
    [Category("Slow")]
    public void Parsing_written_lines_gives_the_same_table_as_the_operations([Values] TransactionModel model, [Values] bool hasTexts)
    {
        var operations = new SyntheticTransactions(1) { Transactions = 10_000, Registers = model == TransactionModel.RwRegister, IndeterminateShare = 0.05 }.Make()
            .Select(operation => hasTexts ? operation with { Value = WithTexts(operation.Value) } : operation)
            .ToList();
        var stream = new MemoryStream();
        new HistoryWriter(stream).Append([.. operations]);
        stream = new MemoryStream(stream.ToArray());
        Assert.That(Describe(Read(model, stream)), Is.EqualTo(Describe(TransactionTable.Of(model, operations))));
    }

    /// <summary>Or a long history takes many times as long to read.</summary>
    [Test]
    public void Lines_written_by_the_suite_are_parsed_by_the_fast_scanner([Values] TransactionModel model, [Values] bool hasTexts)
    {
        var operations = new SyntheticTransactions(3) { Transactions = 2_000, Registers = model == TransactionModel.RwRegister, IndeterminateShare = 0.05 }.Make()
            .Select(operation => operation with { Value = hasTexts ? WithTexts(operation.Value) : operation.Value, Error = operation.Type == OperationType.Info ? "gone" : null });
        var scanner = new TransactionScanner(new TransactionTable(model));

        foreach (var (number, text) in Encoding.UTF8.GetString(Text(operations)).Split('\n', StringSplitOptions.RemoveEmptyEntries).Index())
        {
            var line = new ScannedLine { Index = Operation.Unnumbered, Process = -1 };
            Assert.That(scanner.TryScan(Encoding.UTF8.GetBytes(text), ref line), Is.True, text);
            Assert.That((line.Index, line.HasValue, line.Node is null), Is.EqualTo(((long)number, true, !text.Contains("\"node\""))), text);
        }
    }

    [TestCase("""
        {:process 0 :type :invoke :f :txn :value [[:append :x 1] [:r :x nil]] :index 0}
        {:process :nemesis :type :info :f :start :value nil}
        {:process 0 :type :ok :f :txn :value [[:append :x 1] [:r :x [1]]] :index 1}
        """, TransactionModel.ListAppend, "#1: [append :x 1] [r :x [1]], by process 0")]
    [TestCase("""
        [{:process 0, :type :invoke, :value [[:w 5 1] [:r 5 nil]]}
         {:process 0, :type :ok, :value [[:w 5 1] [:r 5 1]]}]
        """, TransactionModel.RwRegister, "#1: [w 5 1] [r 5 1], by process 0")]
    [TestCase("""
        {:process 0, :type :invoke, :f :txn, :value [[:write 5 1] [:read 5 nil]]}
        {:process 0, :type :info, :f :txn, :value [[:write 5 1] [:read 5 nil]]}
        """, TransactionModel.RwRegister, "#1: [w 5 1] [r 5 ?], by process 0, outcome unknown")]
    [TestCase("""
        {"process":0,"type":"invoke","f":"txn","value":[["r","x",null],["append","x","a\u0062"]],"node":"n1"}
        {"process":0, "type":"ok","f":"txn", "value":[["r","x",[-1, 2.0e0]],["append","x","ab"]]}
        """, TransactionModel.ListAppend, "#1: [r x [-1 2]] [append x ab], by process 0 at n1")]
    [TestCase("""
        {"process":0,"type":"invoke","f":"txn","value":[["r","x",null],["append","x","a\u0062"]],"node":"n1"}
        {"process":0, "type":"ok","f":"txn", "value":[["r","x",[-1,"b"]],["append","x","ab"]]}
        """, TransactionModel.ListAppend, "#1: [r x [-1 b]] [append x ab], by process 0 at n1")]
    [TestCase("""
        {"process":0,"type":"invoke","f":"txn","value":[["r",1,null]]}
        {"process":0,"type":"ok","f":"txn","value":[["r",1,[3,4
        """, TransactionModel.ListAppend, "#0: [r 1 ?], by process 0, outcome unknown")]
    [TestCase("""
        {"process":0,"type":"invoke","f":"txn","value":[["r",1,null]]}
        {"process":0,"type":"ok","f":"txn","value":[["r",2,[3,4]]]}
        """, TransactionModel.ListAppend, "test:2: operation 1: step 1 of a transaction differs between its invocation and its completion")]
    [TestCase("""
        {"process":0,"type":"invoke","f":"read","key":"x"}
        """, TransactionModel.ListAppend, "test:1: operation 0: the value is not a list of steps such as [r k v]")]
    public void Histories_are_parsed_or_rejected_with_the_position_of_the_error(string text, TransactionModel model, string expected) =>
        Assert.That(Understand(model, text), Does.Contain(expected));

    [TestCase("$0")]
    [TestCase("\"$0\"")]
    [TestCase("\"],$0\"")]
    public void Lists_that_continue_shorten_or_contradict_each_other_are_told_apart(string element)
    {
        string[] lists = ["[1,2]", "[1]", "[1,2,3]", "[1,23]", "[]", "null", "[1,2,4]", "[1,2,3,5]", "[12]", "[1,2,3]", "[1,23,4]"];
        lists = [.. lists.Select(list => Regex.Replace(list, "[0-9]+", element))];
        var lines = lists.SelectMany((list, i) => new[]
        {
            $$"""{"process":{{i}},"type":"invoke","f":"txn","value":[["r",1,null]]}""",
            $$"""{"process":{{i}},"type":"ok","f":"txn","value":[["r",1,{{list}}]]}""",
        });
        var table = Read(TransactionModel.ListAppend, new MemoryStream(Encoding.UTF8.GetBytes(string.Join('\n', lines))));
        var expected = lists.Select(list => list == "null" ? "[]" : list.Replace("\"", "").Replace(',', ' '));
        Assert.That(
            Enumerable.Range(0, table.Count)
                .Select(i => TransactionText.ListAt(table, i).Replace("\"", "").Replace(',', ' ')),
            Is.EqualTo(expected));
    }

    [Test]
    [Category("Slow")]
    public void Mutated_lines_give_a_verdict_or_a_clear_error()
    {
        var original = Text(new SyntheticTransactions(7) { Transactions = 12 }.Make());
        var random = new Random(1);
        for (var i = 0; i < 5000; i++)
        {
            var mutated = original.ToArray();
            for (var change = random.Next(1, 4); change > 0; change--)
                mutated[random.Next(mutated.Length)] = (byte)"0123456789[]{},:\"\n rwapendok-"[random.Next(29)];
            try
            {
                var table = Read(TransactionModel.ListAppend, new MemoryStream(mutated));
                var verdict = new TransactionChecker(TransactionModel.ListAppend).Check(table, CancellationToken.None).Result.Verdict;
                Assert.That(Enum.IsDefined(verdict));
            }
            catch (Exception e) when (e is MalformedInputException or MalformedHistoryException)
            {
                Assert.That(e.Message, Is.Not.Empty);
            }
        }
    }

    [Test]
    public void Progress_is_reported_every_4096_events_and_at_the_end()
    {
        var text = string.Concat(Enumerable.Range(0, 4100).Select(process => $"{{:process {process} :type :invoke :value []}}\n"));
        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "test");
        var told = new List<long>();

        TransactionReader.ReadInto(new IndependentTables(() => new TransactionTable(TransactionModel.ListAppend)), input, told.Add);

        Assert.That(told, Is.EqualTo([4096L, 4100L]));
    }

    [Test]
    public void A_list_in_a_truncated_last_line_is_ignored()
    {
        var text = Text(new TransactionScript().Ok(0, 1, "append x 1; r x [1]").Ok(2, 3, "r x [1 1]").ToEvents());

        var table = Read(TransactionModel.ListAppend, new MemoryStream(text[..^2]));

        Assert.That(new TransactionChecker(TransactionModel.ListAppend).Check(table, CancellationToken.None).Result.Verdict, Is.EqualTo(Verdict.Valid));
    }

    /// <summary>Every other number as a text.</summary>
    private static OperationValue WithTexts(OperationValue value) => value switch
    {
        { Integer: { } number } when number % 2 == 0 => OperationValue.Of($"{number}, [a] text"),
        { Items: { } items } => OperationValue.Of([.. items.Select(WithTexts)]),
        _ => value,
    };

    private static byte[] Text(IEnumerable<Operation> operations)
    {
        var stream = new MemoryStream();
        new HistoryWriter(stream).Append([.. operations]);
        return stream.ToArray();
    }

    private static string Understand(TransactionModel model, string text)
    {
        try
        {
            return Describe(Read(model, new MemoryStream(Encoding.UTF8.GetBytes(text))));
        }
        catch (FormatException e)
        {
            return e.Message;
        }
    }

    private static TransactionTable Read(TransactionModel model, Stream stream)
    {
        using var input = HistoryInput.Read(stream, "test");
        var table = new TransactionTable(model);
        TransactionReader.ReadInto(new IndependentTables(() => table), input, _ => { });
        return table;
    }

    private static string Describe(TransactionTable table) => string.Join('\n', Enumerable.Range(0, table.Count).Select(i =>
        $"{TransactionText.Line(table, i)} {table.Rows[i].Start} {table.Rows[i].End} {table.Rows[i].InvokeIndex}"));
}
