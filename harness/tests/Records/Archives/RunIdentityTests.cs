using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Archives;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class RunIdentityTests : IDisposable
{
    private const string Note = """{"time":0,"kind":"note","name":"driver","nodes":[],"detail":"driver process"}""";

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Test]
    public void A_run_stays_the_same_while_it_goes_on_and_wherever_it_is_moved()
    {
        var run = Write("one", 12345, "{}");
        var before = RunIdentity.Of(run);
        File.AppendAllText(run.Timeline, """{"time":99999,"kind":"note","name":"x","nodes":[]}""" + "\n");
        Directory.Move(run.Root, _folder.At("two"));

        Assert.That(RunIdentity.Of(new RunFolder(_folder.At("two"))), Is.EqualTo(before));
    }

    [Test]
    public void Another_run_of_the_same_plan_is_another()
    {
        var (one, two) = (RunIdentity.Of(Write("one", 12345, "{}")), RunIdentity.Of(Write("two", 12346, "{}")));

        Assert.That(one.Fingerprint, Is.Not.EqualTo(two.Fingerprint));
        Assert.That(one.Judgement, Is.EqualTo(two.Judgement));
    }

    [Test]
    public void A_new_judgement_is_told_from_the_old_one()
    {
        var run = Write("one", 12345, "{}");
        var before = RunIdentity.Of(run);
        File.WriteAllText(run.Verdict, "{ }");

        Assert.That(RunIdentity.Of(run), Is.EqualTo(before with { Judgement = RunIdentity.Of(run).Judgement }).And.Not.EqualTo(before));
    }

    [Test]
    public void A_run_that_was_not_judged_or_never_began_has_none()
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
