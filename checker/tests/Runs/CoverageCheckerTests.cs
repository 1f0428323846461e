using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class CoverageCheckerTests
{
    [Test]
    public void What_was_captured_and_done_is_counted()
    {
        var result = Check(new RunEvent(1, RunEventKind.FaultBegin, "kill", ["n1"], "f1"), new RunEvent(2, RunEventKind.Capture, "final", ["n1"], "9 files"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
            Assert.That(result.Looked["faults"], Is.EqualTo(1));
            Assert.That(result.Looked["captures"], Is.EqualTo(1));
        });
    }

    [Test]
    public void Unavailable_faults_are_counted_and_leave_the_run_valid()
    {
        var result = Check(
            new RunEvent(1, RunEventKind.Note, RunNote.FaultUnavailable, ["n1"], "f1 slow-link: the kernel has no netem"),
            new RunEvent(2, RunEventKind.Note, RunNote.FaultUnavailable, ["n2"], "f2 slow-link: the kernel has no netem"),
            new RunEvent(3, RunEventKind.Note, RunNote.SidecarPutBack, ["n2"], "the node has no command that rebuilds it"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
            Assert.That(result.Looked["slow-link-unavailable"], Is.EqualTo(2));
            Assert.That(result.Looked["sidecar-put-back"], Is.EqualTo(1));
        });
    }

    [Test]
    public void Faults_without_effect_are_counted_by_kind()
    {
        var result = Check(
            new RunEvent(1, RunEventKind.Note, RunNote.FaultWithoutEffect, [], "f1 pause: no leader, so there is nobody to hurt"),
            new RunEvent(2, RunEventKind.Note, RunNote.FaultWithoutEffect, ["n1"], "n1 rollback-sidecar: it has no older sidecar to put back"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
            Assert.That(result.Looked["pause-without-effect"], Is.EqualTo(1));
            Assert.That(result.Looked["rollback-sidecar-without-effect"], Is.EqualTo(1));
        });
    }

    [Test]
    public void A_skipped_capture_is_counted_and_leaves_the_run_valid()
    {
        var result = Check(new RunEvent(1, RunEventKind.Note, RunNote.CaptureSkipped, ["n1"], "f1-kill: it was not down"));

        Assert.That((result.Verdict, result.Looked["capture-skipped"]), Is.EqualTo((Verdict.Valid, 1L)));
    }

    [TestCase(RunNote.CaptureGivenUp, "f2-kill: it was not done when the fault was to end")]
    [TestCase(RunNote.CaptureIncomplete, "f3-pause: files that n2 has deleted and holds open: exit 1")]
    public void A_failed_or_partial_capture_during_a_fault_makes_the_run_unknown(string note, string detail)
    {
        var result = Check(new RunEvent(2, RunEventKind.Note, note, ["n2"], detail));

        Assert.Multiple(() =>
        {
            Assert.That((result.Verdict, result.Looked[note]), Is.EqualTo((Verdict.Unknown, 1L)));
            Assert.That(result.Findings.Single(), Has.Property(nameof(Finding.IsDoubt)).True.And.Property(nameof(Finding.Node)).EqualTo("n2"));
            Assert.That(result.Findings.Single().Message, Does.Contain(detail));
        });
    }

    [TestCase(RunNote.CutShort, "stopped the run after 12.3 s, before its plan had finished")]
    [TestCase(RunNote.Abandoned, "aborted the run after 12.3 s")]
    public void A_run_stopped_by_the_user_is_unknown_with_the_reason(string note, string expected)
    {
        var result = Check(new RunEvent(12_300_000_000, RunEventKind.Note, note, [], "healing"));

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(result.Findings.Single().Message, Does.Contain(expected));
    }

    [Test]
    public void A_part_of_a_disk_that_could_not_be_captured_makes_the_run_unknown()
    {
        var result = Check(new RunEvent(1, RunEventKind.Unseen, "live", ["n3"], "files that n3 has deleted and holds open: exit 1"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
            Assert.That(result.Findings.Single(), Has.Property(nameof(Finding.IsDoubt)).True.And.Property(nameof(Finding.Node)).EqualTo("n3"));
            Assert.That(result.Findings.Single().Message, Does.Contain("deleted and holds open"));
        });
    }

    [Test]
    public void A_capture_that_is_no_longer_there_makes_the_run_unknown()
    {
        var result = Check(
            new RunEvent(1, RunEventKind.Capture, "final", ["n1"], "9 files"),
            new RunEvent(2, RunEventKind.Capture, "final", ["n2"], "9 files"),
            new RunEvent(3, RunEventKind.Capture, "early", ["n1"], "9 files"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
            Assert.That(result.Findings.Select(finding => (finding.Kind, finding.Node)), Is.EqualTo((ValueTuple<string, string?>[])[("capture-lost", "n2"), ("capture-lost", "n1")]));
            Assert.That(result.Findings, Has.All.Property(nameof(Finding.IsDoubt)).True);
        });
    }

    [Test]
    public void A_planned_fault_that_was_dropped_makes_the_run_unknown()
    {
        var result = Check(new RunEvent(1, RunEventKind.Note, RunNote.FaultDropped, [], "f7 kill: the time was up"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
            Assert.That(result.Findings.Single().Message, Does.Contain("f7 kill").And.Contain("time was up"));
        });
    }

    [Test]
    public void Each_coverage_gap_has_its_own_kind_of_inconclusive_finding()
    {
        var result = Check(
            new(0, RunEventKind.Unseen, "live", [], "a folder"),
            new(0, RunEventKind.Capture, "early", ["n2"], null),
            new(0, RunEventKind.Note, RunNote.FaultDropped, ["n3"], "f7 kill: no time"),
            new(0, RunEventKind.Note, RunNote.FaultUnavailable, [], null),
            new(0, RunEventKind.Note, RunNote.CutShort, [], null),
            new(0, RunEventKind.Note, RunNote.Abandoned, [], "healing"));

        Assert.That(result.Findings.Select(finding => finding.IsDoubt), Has.All.True);
        Assert.That(VerifiedText.Told(result).ToString(), Is.EqualTo("""
            coverage Unknown
            captures 1, fault-unavailable 1, faults 0
            not-captured at no node of no key by : Not captured: a folder.
            capture-lost at n2 of no key by : Capture early of n2 is missing from the stored run: restore it, or check a complete run.
            fault-dropped at n3 of no key by : A planned fault was not injected: f7 kill: no time.
            cut-short at no node of no key by : The user stopped the run after 0.0 s, before its plan had finished.
            abandoned at no node of no key by : The user aborted the run after 0.0 s, so its disks were not captured.

            """));
    }

    /// <summary>Only the final disk of n1 is there.</summary>
    private static CheckResult Check(params RunEvent[] timeline) => new CoverageChecker().Check(
        new RunRecord { History = new History([]), Timeline = [.. timeline], Disks = [new DiskImage("n1", "final", [])] }, CancellationToken.None);
}
