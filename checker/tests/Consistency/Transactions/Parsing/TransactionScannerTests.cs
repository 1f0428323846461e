using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Parsing;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Parsing;

/// <summary>Which lines of JSON, here with single quotes, are taken without a general reader.</summary>
internal sealed class TransactionScannerTests
{
    [Test]
    public void The_scanner_reads_every_known_property()
    {
        var line = Scan("{'index':7,'time':9,'process':2147483647,'type':'ok','f':'txn','value':[],'node':'n1','error':null}")!.Value;

        Assert.That((line.Index, line.Process, line.Type!.Value, line.Node, line.HasValue), Is.EqualTo((7L, (long)int.MaxValue, OperationType.Ok, "n1", true)));
    }

    [TestCase("")]
    [TestCase("'index':1}")]
    [TestCase("{'f':'txn'")]
    [TestCase("{'index':1}}")]
    [TestCase("{'process':2147483648}")]
    [TestCase("{'process':}")]
    [TestCase("{'type':}")]
    [TestCase("{'node':}")]
    [TestCase("{'key':'x'}")]
    [TestCase("{'value':[],'type':'ok'}")]
    [TestCase("{'type':'ok','value':}")]
    [TestCase("{'type':'ok','value':[}")]
    public void The_scanner_declines_unsupported_lines(string line) => Assert.That(Scan(line), Is.Null);

    [TestCase("[['r',1,null],['read','x',[1]],['append',1,'a']]", true)]
    [TestCase("[['r',1,null],]", false)]
    [TestCase("[['r',null,null]]", false)]
    [TestCase("[['r',1,]", false)]
    [TestCase("[['r',1,]]", false)]
    [TestCase("[['append',1,]", false)]
    [TestCase("[['append',1,null]]", false)]
    [TestCase("[['w',1,1]]", false)]
    public void The_scanner_accepts_only_complete_steps_of_the_model(string steps, bool isTaken) => Assert.That(Scan($"{{'type':'ok','value':{steps}}}").HasValue, Is.EqualTo(isTaken));

    private static ScannedLine? Scan(string text)
    {
        var line = default(ScannedLine);
        return new TransactionScanner(new TransactionTable(TransactionModel.ListAppend)).TryScan(Encoding.UTF8.GetBytes(text.Replace('\'', '"')), ref line) ? line : null;
    }
}
