using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Parsing;

/// <summary>Lines of JSON, here with single quotes, on their way into a table.</summary>
internal sealed class TransactionLineParserTests
{
    private const string Invocation = "{'process':0,'type':'invoke','value':[['append','x',1],['r','y',null]]}";

    [Test]
    public void A_transaction_is_identified_by_its_completion_index([Values("", " ")] string space, [Values(0, 70)] int index) => Assert.That(
        Parse("{'index':5,'process':0,'type':'invoke','value':[]}", $"{{'index':{index},{space}'process':0,'type':'ok','value':[]}}"), Is.EqualTo($"#{index}:, by process 0"));

    [TestCase("{'process':0,'type':'ok','f':'txn'}")]
    [TestCase("{'process':0,'type':'ok','f':'txn','value':null}")]
    public void A_completion_need_not_repeat_the_steps(string completion) => Assert.That(Parse(Invocation, completion), Is.EqualTo("#1: [append x 1] [r y …], by process 0"));

    [Test]
    public void A_read_need_not_have_a_value() =>
        Assert.That(Parse("{'process':0,'type':'invoke','value':[['r','x']]}"), Is.EqualTo("#0: [r x ?], by process 0, outcome unknown"));

    [Test]
    public void A_line_without_a_process_is_read_alike_with_and_without_white_space() =>
        Assert.That(Parse("{'type':'invoke','value':[]}"), Is.EqualTo(Parse("{'type':'invoke', 'value':[]}")));

    [TestCase(Invocation, "process 0 invokes an operation before its previous one has completed")]
    [TestCase("{'process':1,'type':'ok','value':[]}", "process 1 completes an operation that it did not invoke")]
    [TestCase("{'process':1,'type':'invoke','f':'txn'}", "the value is not a list of steps such as [r k v]")]
    public void An_event_that_cannot_follow_the_invocation_is_rejected(string line, string reason) =>
        Assert.That(() => Parse(Invocation, line), Throws.TypeOf<MalformedHistoryException>().With.Message.EqualTo($"operation 1: {reason}"));

    [TestCase("['append','x',1]", "a transaction's completion has different steps than its invocation")]
    [TestCase("['append','x',2],['r','y',[]]", "step 1 of a transaction differs between its invocation and its completion")]
    [TestCase("['append','x',1],['append','y',1]", "step 2 of a transaction differs between its invocation and its completion")]
    [TestCase("7", "7 is not a step such as [r k v]")]
    [TestCase("['w','x',1]", "[w x 1] is not a step of a list-append transaction")]
    [TestCase("['append','x',null]", "[append x nil] has no value to write")]
    [TestCase("['r','y',7]", "a list was read as 7")]
    public void Wrong_steps_are_refused(string steps, string reason) => Assert.That(
        () => Parse(Invocation, $"{{'process':0,'type':'ok','value':[{steps}]}}"), Throws.TypeOf<MalformedHistoryException>().With.Message.EqualTo($"operation 1: {reason}"));

    [Test]
    public void A_read_that_contradicts_too_many_others_is_left_out()
    {
        var lines = Enumerable.Range(0, ListReads.MaxBranchesOfKey + 1)
            .SelectMany(i => new[] { Invocation, $"{{'process':0,'type':'ok','value':[['append','x',1],['r','y',[{i}]]]}}" });

        Assert.That(Parse([.. lines]), Does.EndWith("[r y [63]], by process 0\n#129: [append x 1] [r y …], by process 0"));
    }

    private static string Parse(params string[] lines)
    {
        var table = new TransactionTable(TransactionModel.ListAppend);
        var parser = new TransactionLineParser(new IndependentTables(() => table));
        foreach (var line in lines)
            parser.Parse(Encoding.UTF8.GetBytes(line.Replace('\'', '"')));
        return string.Join('\n', InTurn.Lines(table));
    }
}
