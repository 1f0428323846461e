using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using static Elastickv.Jepsen.Workloads.Tests.Lives.RecordedTrials;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

[TestFixture]
internal sealed class RecordedChangeTests
{
    private const int Splices = 300, Replays = 7;

    [TestCase("keeps-epochs", "changed bootstrap", Verdict.Valid)]
    [TestCase("checks-key-id-4", "changed rotate-raft, changed rotate-storage", Verdict.Valid)]
    [TestCase("careful-u-04", "changed start, reworded, stricter start", Verdict.Valid)]
    [TestCase(
        "merged-1149",
        "changed admin EncryptionAdmin.ResyncSidecar, changed enable-storage, reworded, stricter ResyncSidecar",
        Verdict.Unknown)]
    [TestCase("careful-u-126", "", Verdict.Valid)]
    [TestCase("careful-u-129", "", Verdict.Unknown)]
    public void A_correct_change_needs_few_lines_and_then_does_not_fail(string name, string titles, Verdict after)
    {
        var report = Judge(name, "");

        var approved = Judge(name, new ApprovedChanges("file", "").Update(report, addsLooser: false));

        var lines = report.ListApprovals().Select(line => line.Title).Order(StringComparer.Ordinal);
        Assert.That(string.Join(", ", lines), Is.EqualTo(titles));
        Assert.That(report.Verdict == Verdict.Invalid, Is.EqualTo(titles is not ""));
        Assert.That(approved.Verdict, Is.EqualTo(after));
    }

    [TestCase("bad-u-129", ExpectedResult = "a nonce is used twice under a raft key")]
    [TestCase("slip-relabelled-row-served", ExpectedResult = "a row that was changed on the disk is served or hidden")]
    [TestCase("slip-two-groups-accepted", ExpectedResult = null)]
    public string? A_slip_fails_although_its_lines_are_written(string name)
    {
        var report = Judge(name, new ApprovedChanges("file", "").Update(Judge(name, ""), addsLooser: false));

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        return report.FindBroken()?.Cause["lives: ".Length..];
    }

    [Test]
    public void A_released_log_opens_with_its_own_list_and_names_a_reused_nonce_before_an_outage()
    {
        using var folder = TemporaryFolder.Create("lives");

        var report = LifeLog.Judge(RecordedChanges.Write(folder.Path, RecordedChanges.ListLines("nonce-lives")));

        Assert.That(
            report.ListBugs().Select(bug => bug[0].Violation).OfType<string>(),
            Is.EqualTo([LifeViolations.StorageNonce, LifeViolations.RaftNonce, LifeViolations.NotServing]));
    }

    [Test]
    public void A_line_expires_when_its_example_shows_another_outcome_of_the_base()
    {
        var line = Judge("keeps-epochs", "").ListApprovals().Single() with { Digest = "000000000000" };

        var report = Judge("keeps-epochs", $"# why\n{line}\n");

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(
            new ApprovedChanges("file", $"# why\n{line}\n").Update(report, addsLooser: false),
            Is.EqualTo($"# why\n{report.ListApprovals().Single()}\n"));
    }

    /// <summary>The candidate is the recorded base with one text replaced, wherever it shows.</summary>
    [Category("Recorded")]
    [TestCase("not leader", "this node does not lead")]
    [TestCase("failed to load KEK from", "cannot read the KEK in")]
    [TestCase("startup guards refused process start", "start refused")]
    [TestCase("writer registry value is malformed", "the registry has a bad row")]
    [TestCase("sidecar file is missing", "there is no sidecar")]
    [TestCase("unsupported sidecar version", "the sidecar is too new")]
    [TestCase("unknown key_id", "no such key")]
    [TestCase("cluster already bootstrapped", "keys exist")]
    [TestCase("unavailable due to compaction", "compacted")]
    [TestCase("writer-registry has no row", "no registration")]
    [TestCase("encrypted value failed integrity check", "stored value failed its authentication")]
    public void A_rewording_needs_one_line(string old, string now)
    {
        using var folder = TemporaryFolder.Create("lives");
        var path = RecordedChanges.Write(folder.Path, RecordedChanges.ListLines("keeps-epochs").SelectMany(Reword));

        var report = LifeLog.Judge(path, Shipped, new("file", ""));
        var approved = LifeLog.Judge(path, Shipped, new("file", $"{report.ListApprovals().Single()}"));

        Assert.That((report.Verdict, approved.Verdict), Is.EqualTo((Verdict.Invalid, Verdict.Valid)));

        IEnumerable<string> Reword(string line) =>
            line.Split([",\"base\":", ",\"candidate\":"], StringSplitOptions.None) switch
            {
                [var start, var side, _] when line.StartsWith("{\"life", StringComparison.Ordinal) => Enumerable.Repeat(
                    $"{start},\"base\":{side},\"candidate\":{side.Replace(old, now, StringComparison.Ordinal)}}}",
                    side.Contains(old, StringComparison.Ordinal) ? Replays : 1),
                _ => [line],
            };
    }

    /// <summary>
    /// Each splice gives the candidate one wrong step, in every trial, in a random life of an approved change.
    /// </summary>
    [Test]
    public void Wrong_steps_do_not_hide_behind_approved_changes()
    {
        var (random, passed, count) = (new SeededRandom(127), new List<string>(), 0);
        foreach (var name in (string[])["keeps-epochs", "checks-key-id-4", "careful-u-04", "careful-u-126"])
        {
            var approvals = Judge(name, "").ListApprovals();
            var trials = Read(name).ToLookup(trial => $"{trial.Life}", StringComparer.Ordinal);
            var lives = trials.Select(same => same.First()).ToList();
            var context = lives.Where(one => trials[$"{one.Life}"].Any(trial => trial.Differs))
                .SelectMany(one => one.Life.ListPrefixes()).Select(life => $"{life}").ToHashSet(StringComparer.Ordinal);
            for (var left = Splices; left > 0;)
            {
                var right = random.Pick(lives);
                if (Spoil(right, random) is not (var kind, { } wrong))
                    continue;
                var findings = new LifeFindings(Shipped, approvals);
                var others = context.Union(right.Life.ListPrefixes().Select(life => $"{life}"), StringComparer.Ordinal)
                    .Where(life => life != $"{right.Life}").SelectMany(life => trials[life]);
                foreach (var trial in others.Concat(Enumerable.Repeat(right with { Candidate = wrong }, Replays)))
                    findings.Add(trial);
                (left, count) = (left - 1, count + 1);
                if (!findings.Decide(right.Life).Exists(one => one is { Passes: false, IsConfirmed: true }))
                    passed.Add($"{kind} in {name}, after {right.Life}");
            }
        }

        Assert.That(passed, Has.None.StartsWith("violation"));
        Assert.That(passed, Has.Count.AtMost(count / 100), string.Join('\n', passed));
    }

    /// <summary>Returns a wrong outcome that neither build has; null if the drawn kind does not fit the step.</summary>
    private static (string Kind, LifeOutcome? Outcome) Spoil(LifeTrial trial, SeededRandom random)
    {
        var (life, old, now, _) = trial;
        var runs = new StepCourse(now).Runs && !now.IsUnsupported && old is not null && new StepCourse(old).Runs;
        var fact = runs && now[LifeOutcome.Keys].Count > 0 ? random.Pick<string>([.. now[LifeOutcome.Keys]]) : null;
        var violation = random.Pick(LifeViolations.All).Kind;
        var isNew = old?[LifeOutcome.Violations].Contains(violation) == false
            && LifeBugs.Find(Shipped.Open, life, violation) is null;
        return random.Next(6) switch
        {
            0 => ("violation", runs && isNew ? Copy(now).Add(LifeOutcome.Violations, violation) : null),
            1 => ("lost guard", life.IsDamaged && now.Exit is not null && old?.Exit is not null
                ? new LifeOutcome().Add(LifeOutcome.Status, LifeOutcome.Runs)
                : null),

            // To refuse a start that harms the base is safer, and so not wrong.
            2 => ("halt", runs && !(life.Step.IsStart && old![LifeOutcome.Violations].Count > 0)
                ? new LifeOutcome().Add(LifeOutcome.Status, "exits: no reason").Complete(life)
                : null),
            3 => ("accepted call", runs && now.IsRefused && old!.IsRefused
                ? Copy(now, LifeOutcome.Answer).Add(LifeOutcome.Answer, LifeOutcome.Accepted)
                : null),
            4 => ("refused call", runs && !now.IsRefused && now[LifeOutcome.Answer].Count > 0
                ? Copy(now, LifeOutcome.Answer).Add(LifeOutcome.Answer, "Internal: no reason")
                : null),
            _ => ("other sidecar", fact is null ? null : Copy(now, LifeOutcome.Keys).Add(
                LifeOutcome.Keys, now[LifeOutcome.Keys].Select(one => one == fact ? Alter(one) : one))),
        };

        static string Alter(string fact) => char.IsAsciiDigit(fact[^1]) ? $"{fact}1" : $"{fact}, or not";
    }

    private static TwinReport Judge(string name, string approved)
    {
        using var folder = TemporaryFolder.Create("lives");
        var path = RecordedChanges.Write(folder.Path, RecordedChanges.ListLines(name));
        return LifeLog.Judge(path, Shipped, new("file", approved));
    }
}
