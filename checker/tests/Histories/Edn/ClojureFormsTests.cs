using System.Text;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Edn;

internal sealed class ClojureFormsTests
{
    private static readonly string[] Forms =
    [
        "#'db/put", "{:in #'db/put}", "#\"\\d+ [a-z]\"", "#<Atom@1f: {:a 1}>", "#<String[] [Ljava.lang.String;@1b6d>",
        "#object[java.net.Socket 0x1f \"Socket[unconnected]\"]", "#error {:cause \"no\" :trace [[a.B <init> \"B.java\" 1]]}",
        "#(inc %)", "'(1 2)", "@state", "##NaN", "#=(+ 1 2)", "\\space", "\\]", "\"\\q\"", "{:odd}", "[: 1]", "#", "(1 2 ...)",
        "^:meta [1]", "#_ 1 2", "#:db{:id 1}", "#inst \"2026-01-01\"", ":connection refused", "#{1 2}",
        new string('[', 200) + new string(']', 200),
    ];

    [Test]
    public void Any_Clojure_form_is_skipped_in_an_unchecked_field(
        [ValueSource(nameof(Forms))] string form, [Values("error", "exception")] string field)
    {
        var operations = Read($"{{:process 0, :{field} {form}, :type :ok, :f :read, :value 4, :{field} {form}}}");

        Assert.That(operations.Select(one => (one.Type, one.Value.Integer)), Is.EqualTo(new[] { (OperationType.Ok, (long?)4) }));
    }

    [TestCase("{:value {:odd}, :process :nemesis, :type :info, :f :start}", 0)]
    [TestCase("{:process 0, :type :info, :f :write, :value [#'a/b \"\\q\"]}", 1)]
    [TestCase("INFO jepsen.util - 0\t:fail\t:write\t{:odd}", 1)]
    public void An_unchecked_value_may_have_any_form(string line, int count) => Assert.That(Read(line), Has.Count.EqualTo(count));

    [Test]
    public void A_checked_value_must_be_parsable() =>
        Assert.That(() => Read("{:process 0, :type :ok, :f :read, :value {:odd}}"), Throws.TypeOf<MalformedInputException>());

    private static List<Operation> Read(string text)
    {
        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(text)), "test");
        return [.. input.ReadAll()];
    }
}
