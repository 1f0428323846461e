using System.Reflection;
using System.Text;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Tests.Plans;
using static Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals.JournalSample;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

internal sealed class JournalFilesTests
{
    [Test]
    public void Every_kind_of_record_is_read_as_it_was_written()
    {
        using var folder = new TestFolder();
        var cause = new ComparedCause("stale", CauseStatus.New, new(4, 4, 1), new(0, 4, 0)) { IsGrave = true };
        var journal = Pass(
            new JournalRecord.Merged(["nonces-unique"], ["list"], [new("U-1", "link") { Signature = ["stale"] }]),
            new JournalRecord.TrialBegan(1, "life", Folder: null),
            new JournalRecord.NodeBegan(1, "n1", IsBase: true),
            new JournalRecord.NodeEnded(1, "n1", IsBase: true, Code: 2, IsRequested: false),
            Crash with { Text = "two\nlines", IsBase = true, IsUnprovoked = true, Evidence = ["main.run"] },
            new JournalRecord.TrialEnded(1, IsDone: true, [Crash.Key]),
            new JournalRecord.Listed(Crash.Key, "U-1"),
            new JournalRecord.RunBegan(Run, "random/1"),
            EndRun(Verdict.Invalid) with { AcceptsKnown = true },
            new JournalRecord.RunEnded(Run, new(Run.Id, 1, Folder: null, "late") { GivenUp = true }, Verdict: null),
            new JournalRecord.Compared(Run.Id, "random/1", new(Verdict.Invalid, "it is new", [cause])),
            new JournalRecord.Answered(IsLives: true, Equal) { IsAddition = true },
            new JournalRecord.BugTested(new("U-2", "it exited") { Verdict = Verdict.Invalid }),
            new JournalRecord.Sorted(new("d9a031d", [new("stale", RetrialKind.Repeats, cause)])),
            new JournalRecord.Surveyed(new(["rows:store"], ["known:log"])),
            new JournalRecord.Measured(new("base", "candidate", DateTimeOffset.UnixEpoch)),
            new JournalRecord.Swept(new()),
            new JournalRecord.Carried(new([Run with { IsOpen = true }], Seed: 7)),
            new JournalRecord.Shrunk("requests/1.txt"),
            new JournalRecord.Reported(Verdict.Unknown));

        JournalFiles.Write(journal with { Folder = folder.Path });
        var read = JournalFiles.Read(folder.Path, PlanSample.Faults).Single();

        var kinds = typeof(JournalRecord).GetCustomAttributes<JsonDerivedTypeAttribute>();
        Assert.That(
            read.Records.Select(record => record.GetType()).Distinct(),
            Is.EquivalentTo(kinds.Select(kind => kind.DerivedType)));
        Assert.That(Encoding.UTF8.GetString(Format(read)), Is.EqualTo(Encoding.UTF8.GetString(Format(journal))));
    }
}
