using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
[Category("Slow")]
internal sealed class LifeFileTests
{
    private const string State = "EncryptionAdmin.GetSidecarState {}";
    private const string LostSidecar =
        "START lone\nSTEP bootstrap\nSTEP enable-storage\nSTEP write\nSTEP delete sidecar";

    [TestCase(
        $$$"""START 1 1|STEP bootstrap|STEP write|STEP restart|{{{State}}} => {"body":{"active_raft_id":2}}""", 0)]
    [TestCase($$$"""START lone|STEP bootstrap|{{{State}}} => {"body":{"active_raft_id":3}}""", 1)]
    [TestCase("""START lone|STEP stop|STEP kek size 31|STEP start|STEP repair => {"valid":true}""", 0)]
    [TestCase("""START lone|STEP bootstrap|STEP snapshot => {"valid":true}|STEP restart => {"valid":true}""", 0)]
    public async Task Steps_and_calls_mix(string rows, int code)
    {
        var run = await RunAsync(rows.Replace('|', '\n'));

        Assert.That(run.Code, Is.EqualTo(code), run.Output + run.Error);
    }

    [TestCase("""{"violations":{"key-on-disk":null}}""", 2)]
    [TestCase("""{"valid":true}""", 1)]
    public async Task A_violation_that_no_row_names_leaves_the_result_unknown(string expected, int code)
    {
        var run = await RunAsync(
            $"{LostSidecar} => {expected}", "--defect", "lost-sidecar-accepted", "--drop-known", "U-12");

        Assert.That(run.Code, Is.EqualTo(code), run.Output + run.Error);
    }

    [Test]
    public async Task A_window_reports_its_held_call_but_not_which_writes_got_through()
    {
        var run = await RunAsync("START voters\nSTEP hold append bootstrap send clients => {\"reply\":\"another\"}");

        Assert.That(run.Output, Does.Contain("bootstrap at n2").And.Not.Contain("PutItem at"), run.Error);
    }

    [Test]
    public async Task A_failed_life_is_kept_up_to_the_step_that_broke_it_and_is_the_last_result()
    {
        using var store = new TestFolder();
        const string Rows = "START lone\nSTEP bootstrap\nSTEP enable-storage\nSTEP write\nSTEP restart";

        var run = await RunAsync(
            Rows + """ => {"valid":true}""", "--defect", "storage-envelope-skipped", "--store", store.At("s"));
        var explained = await CommandLineRun.OfAsync("explain", store.At("s/latest"));
        var shrunk = await CommandLineRun.OfAsync("shrink", store.At("s/latest"));

        Assert.That(run.Code, Is.EqualTo(1), run.Output + run.Error);
        Assert.That(run.Output, Does.Contain("> 4. kill and restart").And.Contain("first seen after step 3. write"));
        Assert.That(
            await File.ReadAllTextAsync(store.At("s/latest/nodes/n1/node.log")),
            Does.Contain("step 3: write").And.Not.Contain("step 4"));
        Assert.That(store.At("s/latest/nodes/n1/encryption/keys.json"), Does.Exist);
        Assert.That(
            await File.ReadAllTextAsync(store.At("s/latest/report.html")),
            Does.Match("3. write two values<strong class=.mark.>first violation"));
        Assert.That(explained.Output, Does.Contain("in cleartext").And.Match("repro .*life.txt"), explained.Error);
        Assert.That(shrunk.Error, Does.Match("no plan to shrink.*repro .*life.txt"));
    }

    private static async Task<CommandLineRun> RunAsync(string rows, params string[] options)
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("life.txt"), $"protocol admin\n{rows}\n");
        return await CommandLineRun.OfAsync(
            ["repro", folder.At("life.txt"), "--node-binary", BuiltPrograms.Node, .. options]);
    }
}
