using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Store;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RunStoreTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 8, 22, 10, 11, 12, 345, TimeSpan.Zero);

    private readonly TestFolder _folder = new();
    private readonly RunStore _store;

    public RunStoreTests() => _store = new RunStore(_folder.At("store"));

    public void Dispose() => _folder.Dispose();

    [Test]
    public void A_copy_of_a_run_under_another_name_keeps_its_start()
    {
        var copy = new RunFolder(Directory.CreateDirectory(_folder.At("store", "copies", "mine")).FullName);
        File.WriteAllText(copy.Plan, "{}");
        var clock = new TimeOfDay(Now.AddSeconds(2));
        using (var timeline = TimelineWriter.Create(copy.Timeline))
            timeline.Append(RunEvent.Of(2_000_000_000, RunEventKind.Note, RunNote.ClusterMade, [], clock));

        Assert.That(copy.Started, Is.EqualTo(Now));
    }

    [Test]
    public void A_run_has_a_folder_named_after_it_and_its_time()
    {
        var run = _store.Create("rollout", Now);

        Assert.Multiple(() =>
        {
            Assert.That(run.Root, Is.EqualTo(_folder.At("store", "rollout", "20260822T101112.345Z")));
            Assert.That(run.Root, Does.Exist);
        });
    }

    [Test]
    public void Two_runs_of_the_same_moment_get_two_folders()
    {
        var folders = new System.Collections.Concurrent.ConcurrentBag<string>();
        Parallel.For(0, 8, _ => folders.Add(new RunStore(_folder.At("store")).Create("rollout", Now).Root));

        Assert.That(folders.Distinct().Count(), Is.EqualTo(8));
    }

    [Test]
    public void Latest_leads_to_the_run_that_was_marked_last()
    {
        _store.MarkLatest(_store.Create("first", Now));
        var second = _store.Create("second", Now);
        _store.MarkLatest(second);
        File.WriteAllText(second.Plan, "{}");

        var link = new FileInfo(_folder.At("store", "latest"));
        Assert.Multiple(() =>
        {
            Assert.That(link.LinkTarget, Is.EqualTo(Path.Combine("second", "20260822T101112.345Z")), "relative, so that a store can be moved");
            Assert.That(_folder.At("store", "latest", "plan.json"), Does.Exist);
            Assert.That(Directory.GetFileSystemEntries(_folder.At("store")).Select(Path.GetFileName), Is.EquivalentTo(new[] { ".gitignore", ".lock", "first", "latest", "second" }));
        });
    }

    [Test]
    public void The_latest_link_resolves_to_the_real_run_folder()
    {
        var run = _store.Create("rollout", Now);
        File.WriteAllText(run.Plan, "{}");
        _store.Create("without-a-plan", Now);
        _store.MarkLatest(run);

        var latest = new RunFolder(_folder.At("store", "latest"));

        Assert.Multiple(() =>
        {
            Assert.That((latest.Label, latest.Started), Is.EqualTo(("rollout/20260822T101112.345Z", Now)));
            Assert.That(_store.Runs, Is.EqualTo(new[] { run }));
            Assert.That(RunStore.Of(latest)?.Archive, Is.EqualTo(_folder.At("store", "archive.db")));
            Assert.That(RunStore.Of(new RunFolder(_folder.Path)), Is.Null);
        });
    }

    [TestCase("")]
    [TestCase("..")]
    [TestCase("a/b")]
    [TestCase("latest")]
    [TestCase(".hidden")]
    public void A_name_that_cannot_name_a_folder_is_refused(string name) =>
        Assert.That(() => _store.Create(name, Now), Throws.TypeOf<StoreException>().With.Message.Contains("--name"));

    [Test]
    public void A_store_that_cannot_be_written_is_refused()
    {
        File.WriteAllText(_folder.At("store"), "");

        Assert.That(() => _store.Create("rollout", Now), Throws.TypeOf<StoreException>().With.Message.Contains("--store"));
    }
}
