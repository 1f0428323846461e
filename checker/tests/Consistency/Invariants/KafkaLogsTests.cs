using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Invariants;

internal sealed class KafkaLogsTests
{
    private const string Sent = """
        {:process 0 :type :invoke :f :send :value [[:send 1 10] [:send 1 11] [:send 1 12]]}
        {:process 0 :type :ok :f :send :value [[:send 1 [0 10]] [:send 1 [2 11]] [:send 1 [3 12]]]}

        """;

    [TestCase("[[:poll {1 [[0 10] [2 11] [3 12]]}]]", null)]
    [TestCase("[[:poll {1 [[0 10] [3 12]]}]]", "lost-write int-poll-skip")]
    [TestCase("[[:poll {1 [[0 10] [3 12] [2 11]]}]]", "int-poll-skip int-nonmonotonic-poll")]
    [TestCase("[[:poll {1 [[0 10] [2 11] [3 12] [4 12]]}]]", "duplicate")]
    [TestCase("[[:poll {1 [[0 10] [2 11] [3 12] [4 99]]}]]", "garbage-read")]
    [TestCase("[[:poll {1 [[0 10] [2 12] [3 12]]}]]", "inconsistent-offsets lost-write")]
    public void Polls_yield_the_expected_violations(string polled, string? violations) => IsJudged(Sent + Poll(1, polled), violations);

    [Test]
    public void Polling_a_failed_send_is_an_aborted_read() => IsJudged(
        "{:process 0 :type :invoke :f :send :value [[:send 1 10]]}\n{:process 0 :type :fail :f :send :value [[:send 1 10]]}\n" + Poll(1, "[[:poll {1 [[0 10]]}]]"), "G1a");

    [Test]
    public void A_consumer_that_skips_between_polls_is_found() =>
        IsJudged(Sent + Poll(1, "[[:poll {1 [[0 10]]}]]") + Poll(1, "[[:poll {1 [[3 12]]}]]") + Poll(2, "[[:poll {1 [[2 11]]}]]"), "poll-skip");

    [Test]
    public void A_subscribed_consumer_may_skip_offsets() => IsJudged(
        "{:process 1 :type :invoke :f :subscribe :value [1]}\n{:process 1 :type :ok :f :subscribe :value [1]}\n"
            + Sent + Poll(1, "[[:poll {1 [[0 10]]}]]") + Poll(1, "[[:poll {1 [[3 12]]}]]") + Poll(2, "[[:poll {1 [[2 11]]}]]"),
        null);

    [Test]
    public void A_message_that_was_never_polled_is_reported_as_unseen() =>
        Assert.That(Check(Sent + Poll(1, "[[:poll {1 [[0 10]]}]]")).Findings.Single().Kind, Is.EqualTo("unseen"));

    [TestCase("send [[:send k [0 a]]]; poll [[:poll {k [[1 a]]}]]", "duplicate #1 #3: duplicate message: a is in log k at offset 0 (#1) and at offset 1 (#3).")]
    [TestCase("send [[:send k [0 a]]]; send [[:send k [0 b]]]", "inconsistent-offsets #1 #3: Log k has two messages at offset 0: a (#1) and b (#3).")]
    [TestCase("poll [[:poll {k [[0 a]]}]]", "garbage-read #1: #1 polled a from log k, but it was never sent.")]
    [TestCase("txn [[:send k [0 a]] [:poll {k [[0 a]]}]]", "precommitted-read #1: #1 polled a from log k, its own uncommitted message.")]
    [TestCase("send! [[:send k a]]; poll [[:poll {k [[0 a]]}]]", "G1a #1 #3: #3 polled a from log k, but #1, which sent it, failed.")]
    [TestCase("poll [[:poll {k [[0 a]]}]]; send [[:send k [0 a]]]", "future-read #1 #3: #1 polled a from log k before #3 began to send it.")]
    [TestCase(
        "send [[:send k [0 a]] [:send k [1 b]]]; poll [[:poll {k [[1 b]]}]]",
        "lost-write #1 #3: a is lost: #1 sent it to log k at offset 0 and it was never polled, but #3 polled the later message b at offset 1.")]
    [TestCase("send [[:send k [0 a]]]", "unseen: a was sent to log k by #1 and never polled: have the consumers poll every message at the end of the test.")]
    [TestCase("fly 1", "not-in-model: the kafka model does not support the operation #1 (fly 1 by process 0).")]
    [TestCase("txn [[:fly]]", "not-in-model: #1 (txn [[:fly]] by process 0) has steps other than [send k v] and [poll].")]
    public void Kafka_findings_have_the_expected_messages(string history, string expected) => Assert.That(CallScript.Told("kafka", history), Is.EqualTo(expected));

    [TestCase("assign [k]; subscribe [k]; crash; debug-topic-partitions", "no-reads")]
    [TestCase("fly [[:send k [0 a]] [:send k [0 b]] [:poll {k [[0 c]]}]]", "not-in-model")]
    [TestCase("txn [[:send k [0 a]] [:send k [0 b]] [:poll {k [[0 c]]}] [:fly]]", "not-in-model")]
    [TestCase("poll? [[:poll {k [[1 a] [0 b]]}]]", "no-reads")]
    public void Only_sends_and_completed_polls_are_checked(string history, string expected) => Assert.That(CallScript.Found("kafka", history), Is.EqualTo(expected));

    [TestCase("send [[:send k [0 a]] [:send k [1 b]]]; poll [[:poll {k [[0 a]]}]]", "operations 2, reads 1, unseen 1")]
    public void Messages_are_counted(string history, string expected) => Assert.That(CallScript.Counted("kafka", history), Is.EqualTo(expected));

    [TestCase("send [[:send k [0 a]]]; poll [[:poll {k [[1 a] [2 a]]}]]", "duplicate #3")]
    public void A_call_that_contradicts_itself_needs_no_other_to_prove_it(string history, string expected) =>
        Assert.That(CallScript.Found("kafka", history), Is.EqualTo(expected));

    [TestCase("send? [[:send k [0 a]] [:send k b] [:send k c]]; send? [[:send k [0 b]] [:send k [0 c]]]", "inconsistent-offsets #3, no-reads")]
    public void A_call_with_two_messages_at_one_offset_is_its_own_proof(string history, string expected) => Assert.That(CallScript.Found("kafka", history), Is.EqualTo(expected));

    [Test]
    public void A_shortened_proof_does_not_blame_a_poll_for_the_send_that_was_left_out() => Assert.That(
        CallScript.Check("kafka", "send [[:send k [0 a]]]; poll [[:poll {k [[1 a] [2 a]]}]]").Explanation?.Text, Does.StartWith("These operations prove it (duplicate)"));

    private static string Poll(int process, string value) =>
        $"{{:process {process} :type :invoke :f :poll :value [[:poll]]}}\n{{:process {process} :type :ok :f :poll :value {value}}}\n";

    private static void IsJudged(string history, string? violations)
    {
        var result = Check(history);
        Assert.That(string.Join(' ', result.Findings.Select(finding => finding.Kind).Distinct()), Is.EqualTo(violations ?? ""), string.Join('\n', result.Findings));
    }

    private static CheckResult Check(string history)
    {
        using var input = HistoryInput.Read(new MemoryStream(Encoding.UTF8.GetBytes(history)), "test");
        var check = (IFileHistoryCheck)HistoryModelCatalogue.Find("kafka")!.Begin(new CheckRequest());
        check.ReadAll(input, _ => { });
        return check.Decide(SearchLimits.Default, CancellationToken.None).Result;
    }
}
