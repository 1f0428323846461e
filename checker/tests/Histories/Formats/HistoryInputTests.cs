using System.IO.Compression;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Formats;

internal sealed class HistoryInputTests
{
    [TestCase("""{"index":0,"process":1,"type":"invoke","f":"read"}""", HistoryFormat.JsonLines)]
    [TestCase(""" [{"process":1,"type":"invoke","f":"read"},""", HistoryFormat.JsonLines)]
    [TestCase("{:process 1, :type :invoke, :f :read}", HistoryFormat.Edn)]
    [TestCase("; a comment\n[{:process 1 :type :invoke :f :read}]", HistoryFormat.Edn)]
    [TestCase("({:process 1 :type :invoke :f :read})", HistoryFormat.Edn)]
    [TestCase("#jepsen.history.Op{:process 1 :type :invoke :f :read}", HistoryFormat.Edn)]
    [TestCase("INFO  jepsen.util - 1\t:invoke\t:read\tnil", HistoryFormat.JepsenLog)]
    public void The_format_is_detected_from_the_start_of_the_input(string text, HistoryFormat expected)
    {
        using var input = Open(text);
        var operation = input.ReadAll().Single();
        Assert.Multiple(() =>
        {
            Assert.That(input.Format, Is.EqualTo(expected));
            Assert.That((operation.Process, operation.Type, operation.Function), Is.EqualTo((1, OperationType.Invoke, "read")));
        });
    }

    [TestCase("{:process 0 :type :ok :f :write :value 3}", "0 Ok write  3")]
    [TestCase("{:jepsen/process 0 :jepsen/type :ok :a/f :x/write :value 3}", "0 Ok write  3")]
    [TestCase("#:jepsen{:process 0 :type :ok :f :write :value 3}", "0 Ok write  3")]
    [TestCase("{:process 0 :type :ok :f :write :key :x :value \"a\\n\\u0041\"}", "0 Ok write :x a\nA")]
    [TestCase("{:process 0 :type :fail :f :cas :value [1 2] :error [:a \"b\"]}", "0 Fail cas  [1 2]")]
    [TestCase("{:process 0 :type :ok :value [[:append 5 1] [:r :y [1 2]]]}", "0 Ok txn  [[:append 5 1] [:r :y [1 2]]]")]
    [TestCase("{:process 0 :type :ok :f :read :value #{1 2}}", "0 Ok read  [1 2]")]
    [TestCase("{:process 0 :type :ok :f :read :value {:x 1, :y nil}}", "0 Ok read  [[:x 1] [:y nil]]")]
    [TestCase("{:process 0 :type :ok :f :add :value 5N #_ ignored :time 1.5}", "0 Ok add  5")]
    public void Edn_operations_are_understood(string text, string expected) => Assert.That(Describe(Open(text)), Is.EqualTo(new[] { expected }));

    [Test]
    public void A_key_in_the_value_is_found_by_the_first_invocation() => Assert.That(
        Describe(Open("""
            [{:process 0 :type :invoke :f :read :value [7 nil]}
             {:process 1 :type :invoke :f :cas :value [7 [1 2]]}
             {:process :nemesis :type :info :f :start :value [1 2]}
             {:process 0 :type :ok :f :read :value [7 1]}]
            """)),
        Is.EqualTo(new[] { "0 Invoke read 7 nil", "1 Invoke cas 7 [1 2]", "0 Ok read 7 1" }));

    [Test]
    public void A_pair_is_no_key_where_the_first_invocation_has_none() => Assert.That(
        Describe(Open("{:process 0 :type :invoke :f :cas :value [1 2]}\n{:process 0 :type :ok :f :cas :value [1 2]}")),
        Is.EqualTo(new[] { "0 Invoke cas  [1 2]", "0 Ok cas  [1 2]" }));

    [TestCase("{:process 0 :type :invoke :f :add :value [1 2]} {:process 1 :type :invoke :f :read :value nil}", "0 Invoke add  [1 2]")]
    [TestCase("{:process 0 :type :invoke :f :add :value [1 2]} {:process 1 :type :invoke :f :read :value [1 nil]}", "0 Invoke add 1 2")]
    [TestCase("{:process 0 :type :invoke :f :write :value [[:x 1] [:y 2]]} {:process 1 :type :invoke :f :read :value [[:x nil] [:y nil]]}", "0 Invoke write  [[:x 1] [:y 2]]")]
    [TestCase("{:process 0 :type :invoke :f :txn :value [:k [[:w 1 2] [:w 2 3]]]}", "0 Invoke txn :k [[:w 1 2] [:w 2 3]]")]
    [TestCase("{:process 0 :type :invoke :f :txn :value [[:w 1 2] [:w 2 3]]}", "0 Invoke txn  [[:w 1 2] [:w 2 3]]")]
    public void An_ambiguous_pair_is_a_key_only_if_a_later_invocation_confirms_it(string text, string first) => Assert.That(Describe(Open(text))[0], Is.EqualTo(first));

    [TestCase(Independence.Yes, "0 Invoke add 1 2")]
    [TestCase(Independence.No, "0 Invoke add  [1 2]")]
    public void The_independence_option_controls_whether_values_contain_keys(Independence independence, string expected)
    {
        using var input = HistoryInput.Read(Stream("{\"process\":0,\"type\":\"invoke\",\"f\":\"add\",\"value\":[1,2]}"), "test", independence: independence);
        Assert.That(Describe(input), Is.EqualTo(new[] { expected }));
    }

    [TestCase(":x", "x", "\"x\"")]
    [TestCase("1", "1", "\"1\"")]
    [TestCase("true", "\"true\"", "\"true\"")]
    public void Keys_of_different_kinds_have_different_names(string key, string name, string text)
    {
        var names = Describe(Open($"{{:process 0 :type :ok :f :read :key {key} :value 1}} {{:process 0 :type :ok :f :read :key {text} :value 1}}"));
        Assert.That(names.Distinct().Count(), Is.EqualTo(2), name);
    }

    [TestCase("0x1F", "31")]
    [TestCase("-017", "-15")]
    [TestCase("2r101", "5")]
    [TestCase("123456789012345678901234567890", "123456789012345678901234567890")]
    [TestCase("1.50M", "1.50M")]
    [TestCase("true", "true")]
    [TestCase("#_ #_ 1 2 3", "3")]
    [TestCase("##NaN", "NaN")]
    [TestCase("\\{", "\\{")]
    [TestCase("[1 ;} comment\n 2]", "[1 2]")]
    [TestCase("\"} {\"", "} {")]
    [TestCase("#inst \"2026\"", "2026")]
    public void Every_EDN_value_type_is_parsed(string value, string expected) =>
        Assert.That(Describe(Open($"{{:process 0 :type :ok :f :read :value {value}}}")), Is.EqualTo(new[] { $"0 Ok read  {expected}" }));

    [TestCase("[{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":1},{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":1.5}]")]
    [TestCase("[\n  {\n    \"process\": 0,\n    \"type\": \"ok\",\n \"f\": \"read\",\n \"value\": 1\n  },\n  {\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":1.5}\n]\n")]
    [TestCase("\ufeff{\"process\":\"0\",\"type\":\"ok\",\"f\":\"read\",\"value\":1}\n{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":1.5}\n")]
    public void JSON_is_accepted_in_any_layout(string text) => Assert.That(Describe(Open(text)), Is.EqualTo(new[] { "0 Ok read  1", "0 Ok read  1.5" }));

    [Test]
    public void An_unclosed_array_is_a_torn_tail()
    {
        using var input = Open("[{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":1},\n");
        Assert.That((input.ReadAll().Count(), input.TornTail), Is.EqualTo((1, true)));
    }

    [Test]
    public void Log_lines_are_understood() => Assert.That(
        Describe(Open("INFO  jepsen.util - 0\t:invoke\t:write\t3\nINFO  something else\nINFO  jepsen.util - :nemesis\t:info\t:start\tnil\n"
            + "2026-01-01 INFO [worker 0] jepsen.util: 0 :info :write :timed-out\nINFO  jepsen.util - 10\t:invoke\t:cas\t[1 2]\n")),
        Is.EqualTo(new[] { "0 Invoke write  3", "0 Info write  :timed-out", "10 Invoke cas  [1 2]" }));

    [TestCase(NilReads.AsFormat, "Info", HistoryFormat.Edn)]
    [TestCase(NilReads.Missing, "Ok", HistoryFormat.Edn)]
    [TestCase(NilReads.AsFormat, "Ok", HistoryFormat.JepsenLog)]
    [TestCase(NilReads.Unknown, "Info", HistoryFormat.JepsenLog)]
    public void A_nil_read_is_unknown_where_the_format_says_so(NilReads nilReads, string expected, HistoryFormat format)
    {
        var text = format == HistoryFormat.Edn ? "{:process 0 :type :ok :f :read :value nil}" : "INFO  jepsen.util - 0\t:ok\t:read\tnil";
        using var input = HistoryInput.Read(Stream(text), "test", format, nilReads);
        Assert.That(input.ReadAll().Single().Type.ToString(), Is.EqualTo(expected));
    }

    [TestCase("{:process 0 :type :ok :f :read}\n{:process 0\n :type :maybe :f :read}", "test:2: an operation has no :type")]
    [TestCase("{:process 0 :type :ok :f :read", "test:1: the text ends before a }")]
    [TestCase("[{:process 0 :type :ok :f :read}\n", "test:2: the history ends before its closing bracket")]
    [TestCase("{:process 0 :type}", "test:1: a map has a key without a value")]
    [TestCase("{:process 0 :f :read}", "test:1: an operation has no :type")]
    [TestCase("{:process 0 :type :ok}", "test:1: an operation has no :f")]
    [TestCase("[1 2]", "test:1: something that is not an operation")]
    [TestCase("({:process 0 :type :ok :f :read}))", "test:2: an unexpected )")]
    [TestCase("{:process 0 :type :ok :f :read :value \"abc", "test:1: the text ends in the middle of a string")]
    [TestCase("INFO  jepsen.util - x\t:ok\t:read\t1", "test:1: \"x\" before :ok is not a process number")]
    [TestCase("INFO  jepsen.util - 0\t:ok\t:read\t[1", "test:1: the text ends before a ]")]
    public void Malformed_input_is_rejected_with_its_line_number(string text, string message)
    {
        using var input = Open(text);
        Assert.That(() => input.ReadAll().Count(), Throws.TypeOf<MalformedInputException>().With.Message.StartsWith(message));
    }

    [Test]
    public void Deep_nesting_is_refused()
    {
        using var input = HistoryInput.Read(Stream(new string('[', 100_000)), "test", HistoryFormat.Edn);
        Assert.That(() => input.ReadAll().Count(), Throws.TypeOf<MalformedInputException>());
    }

    [Test]
    public void Gzip_is_unpacked_whatever_the_name()
    {
        var path = Path.Combine(Path.GetTempPath(), Path.GetRandomFileName());
        try
        {
            using (var gzip = new GZipStream(File.Create(path), CompressionLevel.Fastest))
                gzip.Write("{:process 0 :type :ok :f :read :value 1}"u8);
            using var input = HistoryInput.Open(path);
            Assert.That(Describe(input), Is.EqualTo(new[] { "0 Ok read  1" }));
        }
        finally
        {
            File.Delete(path);
        }
    }

    [TestCase(false, "truncated")]
    [TestCase(true, "uncompressed data follows")]
    public void A_gzip_file_that_does_not_end_as_it_should_is_bad_input(bool goesOn, string reason)
    {
        var packed = Pack("{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n");
        byte[] broken = goesOn ? [.. packed, .. "{}\n"u8] : packed[..^9];

        Assert.That(() => Unpack(broken), Throws.TypeOf<MalformedInputException>().With.Message.Contains(reason));
    }

    [Test]
    public void Concatenated_gzip_members_are_read_as_one_text()
    {
        byte[] packed = [.. Pack("{:process 0 :type :invoke :f :read}\n"), .. Pack("{:process 0 :type :fail :f :read}"), 0, 0, 0];

        Assert.That(Unpack(packed), Is.EqualTo(new[] { "0 Invoke read  nil", "0 Fail read  nil" }));
    }

    [Test]
    public void A_broken_gzip_is_bad_input()
    {
        var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest, leaveOpen: true))
            gzip.Write(Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat("{\"process\":0,\"type\":\"ok\",\"f\":\"read\"}\n", 1000))));
        var broken = packed.ToArray();
        for (var i = 20; i < 40; i++)
            broken[i] ^= 0xff;
        Assert.That(
            () =>
            {
                return Unpack(broken);
            },
            Throws.TypeOf<MalformedInputException>());
    }

    [Test]
    public void An_explicit_format_overrides_detection()
    {
        using var input = HistoryInput.Read(Stream("0 :ok :read nil\n0 :ok :read 1"), "test", HistoryFormat.JepsenLog, NilReads.Unknown);
        Assert.That((input.ReadAll().Count(), input.UnknownReads, input.TornTail), Is.EqualTo((2, 1L, false)));
    }

    [Test]
    public void An_operation_without_index_gets_its_position()
    {
        using var input = Open("{:index 7 :type :ok :f :read} {:type :ok :f :read}");
        Assert.That(input.ReadAll().Select(operation => operation.Index).ToList(), Is.EqualTo(new long[] { 7, 1 }));
    }

    [Test]
    public void An_unreadable_stream_is_rejected_and_closed()
    {
        var stream = Stream("this is not packed");

        Assert.That(() => HistoryInput.Read(new GZipStream(stream, CompressionMode.Decompress), "test"), Throws.TypeOf<MalformedInputException>());
        Assert.That(stream.CanRead, Is.False);
    }

    private static byte[] Pack(string text)
    {
        var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
            gzip.Write(Encoding.UTF8.GetBytes(text));
        return packed.ToArray();
    }

    private static List<string> Unpack(byte[] packed)
    {
        using var input = HistoryInput.Read(new GzipFile(new MemoryStream(packed)), "test");
        return Describe(input);
    }

    private static HistoryInput Open(string text) => HistoryInput.Read(Stream(text), "test");

    private static MemoryStream Stream(string text) => new(Encoding.UTF8.GetBytes(text));

    private static List<string> Describe(HistoryInput input) =>
        [.. input.ReadAll().Select(operation => $"{operation.Process} {operation.Type} {operation.Function} {operation.Key} {operation.Value}")];
}
