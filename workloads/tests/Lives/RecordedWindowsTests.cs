using System.IO.Compression;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>105 windows of elastickv d9a031d, recorded by a prototype: a case, a step and its outcome.</summary>
[TestFixture]
internal sealed class RecordedWindowsTests
{
    /// <summary>The prototype's spellings and ours.</summary>
    private static readonly (string Pattern, string Replacement)[] Spellings =
    [
        ("^BSU, ", "BS, unregistered "),
        ("([a-z-]+) seconds=1", "expiring $1"),
        ("^G", "W"),
        ("^([NB])", "V$1"),
        ("restart n2", "restart-follower"),
        ("restart n1 rotating", "startup-rotation"),
        ("file [0-9]", "apply"),
        ("^([A-Z]+), (.*), (.*), (.*)$", "$1, hold $3 $2 send $4, restart"),
        (" send timers", ""),
        ("harmless", "clients"),
        ("learner", "add who=n3"),
        ("register(?!e)", "register who=n4"),
        ("(^VN.*who=n4)", "$1 key=1"),
        ("port=", "group="),
    ];

    private static readonly Dictionary<string, GuardCase> Rows = GuardTable.Cases.ToDictionary(one => one.Text);
    private static readonly ILookup<string, (string Step, string Outcome)> Cases = Read();

    [Test]
    public void A_pull_request_runs_each_recorded_case()
    {
        Assert.That(Cases, Has.Count.EqualTo(105));
        Assert.That(
            Cases.Select(one => one.Key).Where(text => Rows.GetValueOrDefault(text)?.IsNightly != false), Is.Empty);
    }

    [Test]
    public void Each_recorded_violation_is_attributed_to_its_bug() => Assert.That(
        from one in Cases
        from step in one
        where step.Step is "released" or "restarted"
        let life = step.Step == "released" ? Rows[one.Key].Life.Parent! : Rows[one.Key].Life
        from violation in Describe(step.Outcome).Complete(life)[LifeOutcome.Violations]
        group life by LifeBugs.Find(KnownIssueFile.ShippedIssues, life, violation)?.Id ?? "none" into same
        select (same.Key, same.Count()),
        Is.EquivalentTo([("U-04", 1), ("U-09", 3), ("U-10", 2), ("U-132", 8), ("none", 2)]),
        "two exits have a text that 1b8cafce2 lacks");

    [TestCase("VB, hold append expiring enable-raft send rotate-raft, restart", LifeViolations.ClearEntry)]
    [TestCase("VBS, hold append unregistered enable-raft, restart", LifeViolations.ClearEntry)]
    [TestCase("VBS, hold append enable-raft send enable-raft, restart", LifeViolations.NotServing)]
    [TestCase("VB, hold append expiring enable-raft, restart", LifeViolations.NotServing)]
    [TestCase("VBSR, hold append rotate-raft send rotate-raft, restart", "peer-stops: different key material")]
    public void No_bug_excuses_a_neighbour_of_its_case(string text, string violation) =>
        Assert.That(LifeBugs.Find(KnownIssueFile.ShippedIssues, Rows[text].Life, violation), Is.Null);

    [TestCase("rotate-raft", ExpectedResult = "U-42")]
    [TestCase("rotate-storage", ExpectedResult = null)]
    public string? Only_a_raft_rotation_may_stall_a_restarted_leader(string call) => LifeBugs.Find(
        KnownIssueFile.ShippedIssues,
        Rows[$"VBSR, hold append {call} send kill, restart"].Life.Parent!,
        LifeViolations.NotServing)?.Id;

    [TestCase("enable-storage", "enable-storage group=2", ExpectedResult = true)]
    [TestCase("enable-storage", "enable-raft", ExpectedResult = false)]
    [TestCase("bootstrap", "bootstrap key=1", ExpectedResult = false)]
    [TestCase("bootstrap", "bootstrap raft-dek=7", ExpectedResult = true)]
    [TestCase("rotate-raft", "rotate-raft", ExpectedResult = false)]
    [TestCase("rotate-raft", "rotate-raft key=7", ExpectedResult = false)]
    [TestCase("rotate-raft", "rotate-storage dek=8", ExpectedResult = true)]
    public bool Only_conflicting_calls_cannot_both_make_their_change(string first, string second) =>
        GuardSteps.ParseCall(first.Split(' '))!.Excludes(GuardSteps.ParseCall(second.Split(' '))!);

    [TestCase("lone, hold append bootstrap", "begin the life with voters")]
    [TestCase("voters, hold append bootstrap send bootstrap group=2", "begin the life with voter-groups")]
    [TestCase("voters, stop-follower", "begin the life with pair")]
    [TestCase("voters, hold pause restart-follower", "is not a step")]
    [TestCase("voters, hold append bootstrap send", "is not a step")]
    public void A_window_that_cannot_be_taken_is_refused(string life, string remedy) =>
        Assert.That(() => Life.Parse(life), Throws.TypeOf<FormatException>().With.Message.Contains(remedy));

    private static LifeOutcome Describe(string seen)
    {
        var outcome = new LifeOutcome();
        if (RecordedGuards.Matches(seen, @"cleartext \[[0-9]"))
            outcome.Add(LifeOutcome.Violations, LifeViolations.ClearEntry);
        if (RecordedGuards.Matches(seen, @"lost \[[^\]]"))
            outcome.Add(LifeOutcome.Violations, LifeViolations.LostWrite);
        if (RecordedGuards.Matches(seen, "^n1 (halts|exits): "))
        {
            var error = seen["n1 halts: ".Length..].Split("; cleartext [")[0];
            return outcome.Add(LifeOutcome.Peer, LifeOutcome.Exits + ErrorSignature.Of(error));
        }

        return RecordedGuards.Matches(seen, "^n1 put OK; n2 put OK")
            ? outcome
            : outcome.Add(LifeOutcome.Writes, "fails");
    }

    private static ILookup<string, (string, string)> Read()
    {
        using var packed = typeof(RecordedWindowsTests).Assembly.GetManifestResourceStream("windows-d9a031d.tsv.gz")!;
        using var text = new StreamReader(new GZipStream(packed, CompressionMode.Decompress));
        return text.ReadToEnd().TrimEnd().Split('\n').Select(line => line.Split('\t'))
            .ToLookup(fields => Translate(fields[0]), fields => (fields[1], fields[2]), StringComparer.Ordinal);

        static string Translate(string name) => Spellings.Aggregate(name, (done, one) =>
            Regex.Replace(done, one.Pattern, one.Replacement, RegexOptions.None, TimeSpan.FromMinutes(1)));
    }
}
