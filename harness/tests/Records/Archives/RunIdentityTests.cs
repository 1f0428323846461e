using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Archives;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RunIdentityTests : IDisposable
{
    private const string Note = """{"time":0,"kind":"note","name":"driver","nodes":[],"detail":"driver process"}""";

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Test]
    public void The_run_identity_survives_timeline_appends_and_moves()
    {
        var run = Write("one", 12345, "{}");
        var before = RunIdentity.Of(run);
        File.AppendAllText(run.Timeline, """{"time":99999,"kind":"note","name":"x","nodes":[]}""" + "\n");
        Directory.Move(run.Root, _folder.At("two"));

        Assert.That(RunIdentity.Of(new RunFolder(_folder.At("two"))), Is.EqualTo(before));
    }

    [Test]
    public void Two_runs_of_the_same_plan_have_different_fingerprints()
    {
        var (one, two) = (RunIdentity.Of(Write("one", 12345, "{}")), RunIdentity.Of(Write("two", 12346, "{}")));

        Assert.That(one.Fingerprint, Is.Not.EqualTo(two.Fingerprint));
        Assert.That(one.Judgement, Is.EqualTo(two.Judgement));
    }

    [Test]
    public void A_new_verdict_changes_only_the_verdict_part_of_the_identity()
    {
        var run = Write("one", 12345, "{}");
        var before = RunIdentity.Of(run);
        File.WriteAllText(run.Verdict, "{ }");

        Assert.That(RunIdentity.Of(run), Is.EqualTo(before with { Judgement = RunIdentity.Of(run).Judgement }).And.Not.EqualTo(before));
    }

    [Test]
    public void A_run_without_a_verdict_or_a_start_has_no_identity()
    {
        var run = Write("one", 12345, "{}");
        File.WriteAllText(run.Timeline, Note + "\n");
        Assert.That(() => RunIdentity.Of(run), Throws.TypeOf<StoreException>().With.Message.Contains("never started"));

        File.Delete(run.Verdict);
        Assert.That(() => RunIdentity.Of(run), Throws.TypeOf<StoreException>().With.Message.Contains("judge it first"));
    }

    private RunFolder Write(string name, long began, string verdict)
    {
        var run = new RunFolder(_folder.At(name));
        Directory.CreateDirectory(run.Root);
        PlanFile.Write(PlanSample.Of(), run.Plan);
        File.WriteAllText(run.Timeline, Note + "\n" + $$"""{"time":{{began}},"kind":"note","name":"cluster-made","nodes":[]}""" + "\n");
        File.WriteAllText(run.Verdict, verdict);
        return run;
    }
}
