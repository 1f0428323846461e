using System.Text;
using System.Xml.Linq;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

/// <summary>Every model draws what is wrong, and finding, text and picture name the same operations.</summary>
internal sealed class PictureTests
{
    /// <summary>For each model a wrong history: function, what was asked, what was answered; one operation after the other, each by a process of its own.</summary>
    private static readonly Dictionary<string, string[]> Wrong = new(StringComparer.Ordinal)
    {
        ["register"] = ["write 1 1", "write 2 2", "read nil 1"],
        ["cas-register"] = ["write 1 1", "cas [2 3] [2 3]"],
        ["multi-register"] = ["txn [[:w x 1]] [[:w x 1]]", "txn [[:r x nil]] [[:r x nil]]"],
        ["kv"] = ["append a a", "get nil b"],
        ["set"] = ["add 1 1", "read nil []"],
        ["counter"] = ["add 1 1", "read nil 2"],
        ["queue"] = ["enqueue 1 1", "enqueue 2 2", "dequeue nil 2"],
        ["message-queue"] = ["send [g 1] [g 1]", "drain nil []"],
        ["unordered-queue"] = ["enqueue 1 1", "dequeue nil 1", "dequeue nil 1"],
        ["mutex"] = ["acquire nil nil", "acquire nil nil"],
        ["list-append"] = ["txn [[:append x 1]] [[:append x 1]]", "txn [[:r x nil]] [[:r x []]]"],
        ["rw-register"] = ["txn [[:w x 1]] [[:w x 1]]", "txn [[:r x nil]] [[:r x nil]]"],
        ["long-fork"] = ["txn [[:w x 1]] [[:w x 1]]", "txn [[:w y 1]] [[:w y 1]]", "txn [[:r x nil] [:r y nil]] [[:r x 1] [:r y nil]]", "txn [[:r x nil] [:r y nil]] [[:r x nil] [:r y 1]]"],
        ["set-full"] = ["add 1 1", "read nil []"],
        ["counter-bounds"] = ["add 1 1", "read nil 2"],
        ["bank"] = ["read nil [[a 1] [b 2]]", "read nil [[a 1] [b 3]]"],
        ["bank-balances"] = ["read nil [[a 1] [b 2]]", "read nil [[a 1] [b 3]]"],
        ["sorted-set"] = ["add [m 1] [m 1]", "read nil []"],
        ["redis"] = ["command [[SET k a nil]] [[SET k a OK]]", "read [[GET k nil]] [[GET k nil]]"],
        ["dynamodb"] = ServiceCalls.LostWrite("dynamodb"),
        ["s3"] = ServiceCalls.LostWrite("s3"),
        ["sqs"] = ServiceCalls.LostWrite("sqs"),
        ["expiry"] = ["write [a 1000] [a 1000]", "read nil b"],
        ["visibility"] = ["receive nil 1", "receive nil 1"],
        ["unique-ids"] = ["generate nil 1", "generate nil 1"],
        ["monotonic-reads"] = ["read nil 2", "read nil 1"],
        ["causal"] = ["write 1 1", "read nil 7"],
        ["causal-reverse"] = ["write 1 1", "write 2 2", "read nil [2]"],
        ["comments"] = ["write 1 1", "write 2 2", "read nil [2]"],
        ["adya-g2"] = ["insert [k [nil 1]] [k [nil 1]]", "insert [k [2 nil]] [k [2 nil]]"],
        ["kafka"] = ["poll [[:poll]] [[:poll [[1 [[0 9]]]]]]"],
        ["stats"] = ["read nil nil"],
        ["total-queue"] = ["enqueue 1 1", "dequeue nil 2"],
    };

    public static IEnumerable<string> Models => HistoryModelCatalogue.All.Select(model => model.Name);

    [TestCaseSource(nameof(Models))]
    public void A_violation_is_drawn_with_every_operation_of_its_proof(string model)
    {
        var report = Check(model);
        Assert.That(report.Result.Verdict, Is.EqualTo(Verdict.Invalid), string.Join('\n', report.Result.Findings));
        var (text, picture) = (report.Explanation!.Text, XDocument.Parse(report.Explanation.Svg!).Root!.Value);
        var proof = report.Result.Findings.First(finding => !finding.Operations.IsEmpty).Operations;
        Assert.Multiple(() =>
        {
            Assert.That(proof.Where(operation => !text.Contains($"#{operation}", StringComparison.Ordinal)), Is.Empty, text);
            Assert.That(proof.Where(operation => !picture.Contains($"#{operation}", StringComparison.Ordinal)), Is.Empty, picture);
        });
    }

    private static CheckReport Check(string model)
    {
        var lines = new StringBuilder();
        var isOneProcess = model is "monotonic-reads";
        foreach (var (operation, number) in Wrong[model].Select((operation, number) => (operation, number)))
        {
            var (function, asked, answered) = Split(operation);
            var (process, type) = (isOneProcess ? 0 : number, model == "stats" ? "fail" : "ok");
            var time = (2 * number) + 1;
            lines.Append($"{{:process {process} :time {time} :type :invoke :f :{function} :value {asked}}}\n{{:process {process} :time {time + 1} :type :{type} :f :{function} :value {answered}}}\n");
        }

        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(lines.ToString())), "test", HistoryFormat.Edn, NilReads.Missing, Independence.No);
        var check = (IFileHistoryCheck)HistoryModelCatalogue.Find(model)!.Begin(new CheckRequest());
        check.ReadAll(input, _ => { });
        return check.Decide(SearchLimits.Default, CancellationToken.None);
    }

    /// <summary>The second value begins where the brackets of the first are closed.</summary>
    private static (string Function, string Asked, string Answered) Split(string operation)
    {
        var function = operation[..operation.IndexOf(' ', StringComparison.Ordinal)];
        var values = operation[(function.Length + 1)..];
        var depth = 0;
        for (var at = 0; ; at++)
        {
            depth += values[at] == '[' ? 1 : values[at] == ']' ? -1 : 0;
            if (depth == 0 && values[at] == ' ')
                return (function, values[..at], values[(at + 1)..]);
        }
    }
}
