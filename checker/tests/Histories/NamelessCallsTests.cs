using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

/// <summary>Histories that lack processes or invocations, as Elle's documentation has them.</summary>
internal sealed class NamelessCallsTests
{
    private const string Skew = """
        {:type :ok :value [[:r :x nil] [:w :y 1]]}
        {:type :ok :value [[:r :y nil] [:w :x 1]]}

        """;

    [TestCase("serializable", Verdict.Invalid)]
    [TestCase("snapshot-isolation", Verdict.Valid)]
    public void Models_that_ignore_real_time_give_a_verdict_without_invocations(string consistency, Verdict expected) =>
        Assert.That(Check("rw-register", Skew, consistency), Is.EqualTo(expected));

    [Test]
    public void Missing_invocations_are_rejected_by_a_real_time_model() => Assert.That(() => Check("rw-register", Skew, "strict-serializable"), Throws.InstanceOf<FormatException>());

    [Test]
    public void Missing_processes_are_rejected_by_a_session_model() => Assert.That(() => Check("rw-register", Skew, "strong-session-serializable"), Throws.InstanceOf<FormatException>());

    [Test]
    public void A_completion_without_a_process_is_matched_by_function_and_value() => Assert.That(
        Check(
            "comments",
            """
            {:index 1, :type :invoke :f :read :value nil}
            {:index 2, :type :invoke :f :write :value 425}
            {:index 3, :type :ok :f :write :value 425}
            {:index 4, :type :invoke :f :write :value 430}
            {:index 5, :type :ok :f :write :value 430}
            {:index 6, :type :ok :f :read :value #{430}}

            """),
        Is.EqualTo(Verdict.Invalid));

    [Test]
    public void A_completion_that_matches_two_invocations_is_rejected() => Assert.That(
        () => Check("register", "{:type :invoke :f :read}\n{:type :invoke :f :read}\n{:type :ok :f :read :value 1}\n"),
        Throws.InstanceOf<FormatException>().With.Message.Contains("several invocations"));

    [Test]
    public void Completions_are_matched_by_key_and_value_and_each_invocation_only_once()
    {
        Operation[] invocations = [Write("x", 1), Write("y", 1), Write("x", 2)];
        Operation[] completions = [Write(null, 2), Write("y", 1), Write("x", 1), Write("x", 1)];
        var nameless = new SyntheticProcesses(HistoryNeeds.OnlyTime);

        var processes = invocations.Concat(completions.Select(one => one with { Type = OperationType.Ok })).Select(one => nameless.Identify(one).Process).ToList();

        Assert.That(processes, Is.EqualTo(new[] { -1, -2, -3, -3, -2, -1, -4 }));
    }

    [Test]
    public void A_missing_process_is_rejected_when_processes_are_required() =>
        Assert.That(
            () => new SyntheticProcesses(HistoryNeeds.All).Identify(Write("x", 1)),
            Throws.Exception.With.Message.Match(@"operation 0:.*no process"));

    private static Operation Write(string? key, long value) =>
        new() { Index = 0, Time = 0, Process = Operation.NoProcess, Type = OperationType.Invoke, Function = "write", Key = key, Value = value };

    private static Verdict Check(string model, string history, string? consistency = null)
    {
        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(history)), "test");
        var check = (IFileHistoryCheck)HistoryModelCatalogue.Find(model)!.Begin(new CheckRequest { Consistency = consistency });
        check.ReadAll(input, _ => { });
        return check.Decide(SearchLimits.Default, CancellationToken.None).Result.Verdict;
    }
}
