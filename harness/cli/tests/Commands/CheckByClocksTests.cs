namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Recorded histories whose verdict hangs on the clocks of nodes, judged alone as in their run.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CheckByClocksTests : IDisposable
{
    /// <summary>Written for a second, and served nine seconds later.</summary>
    private const string Expired = """
        {"index":0,"time":1000000000,"process":0,"type":"invoke","f":"write","key":"e1","value":["v",1000]}
        {"index":1,"time":1100000000,"process":0,"type":"ok","f":"write","key":"e1","value":["v",1000]}
        {"index":2,"time":10000000000,"process":1,"type":"invoke","f":"read","key":"e1","value":null}
        {"index":3,"time":10100000000,"process":1,"type":"ok","f":"read","key":"e1","value":"v"}

        """;

    private const string Received = """
        {"index":0,"time":1000000000,"process":0,"type":"invoke","f":"receive","key":"m1","value":null}
        {"index":1,"time":1100000000,"process":0,"type":"ok","f":"receive","key":"m1","value":"v"}
        {"index":2,"time":1200000000,"process":1,"type":"invoke","f":"receive","key":"m1","value":null}
        {"index":3,"time":1300000000,"process":1,"type":"ok","f":"receive","key":"m1","value":"v"}

        """;

    private readonly string _run = Directory.CreateTempSubdirectory("jepsen-check-").FullName;

    public void Dispose() => Directory.Delete(_run, recursive: true);

    [TestCase("expiry", Expired, "served-after-end")]
    [TestCase("visibility", Received, "delivered-twice")]
    public async Task Time_based_models_report_the_same_findings_as_in_a_run(string model, string history, string finding)
    {
        WriteTimeline("kill");
        var run = await CheckAsync(model, history);
        Assert.That(run.Code, Is.EqualTo(1));
        Assert.That(run.Output, Does.Contain(finding).And.Not.Contain("clocks-unknown"));
    }

    [TestCase("expiry", Expired)]
    [TestCase("visibility", Received)]
    public async Task An_earlier_clock_fault_makes_the_verdict_unknown(string model, string history)
    {
        WriteTimeline("clock-jump");
        var run = await CheckAsync(model, history);
        Assert.That(run.Code, Is.EqualTo(2));
        Assert.That(run.Output, Does.Contain("clocks-set"));
    }

    [Test]
    public async Task Without_a_timeline_the_output_notes_that_clocks_are_unknown()
    {
        var run = await CheckAsync("expiry", Expired);
        Assert.That(run.Code, Is.EqualTo(1));
        Assert.That(run.Output, Does.Contain("served-after-end").And.Contain("clocks-unknown"));
    }

    private void WriteTimeline(string fault) =>
        File.WriteAllText(Path.Combine(_run, "timeline.jsonl"), $$"""{"time":5,"kind":"fault-begin","name":"{{fault}}","nodes":["n1"]}""" + "\n");

    private Task<CommandLineRun> CheckAsync(string model, string history)
    {
        var path = Path.Combine(Directory.CreateDirectory(Path.Combine(_run, "histories")).FullName, $"{model}.jsonl");
        File.WriteAllText(path, history);
        return CommandLineRun.OfAsync("check", "--model", model, path);
    }
}
