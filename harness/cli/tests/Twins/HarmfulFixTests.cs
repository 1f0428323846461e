using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
[Category("Slow")]
internal sealed class HarmfulFixTests
{
    [TestCase("U-06", "harmful-fix-of-u-06", "rotate-storage.*restart, write, old", LifeViolations.StorageNonce)]
    [TestCase("U-06", null, "rotate-storage.*restart, write, old", null)]
    public async Task A_guard_case_shows_the_harm_of_a_fix_and_no_listed_bug_excuses_it(
        string bug, string? fix, string steps, string? harm)
    {
        using var disks = TemporaryFolder.Create("lives");
        await using var old = CreateRunner(Path.Combine(disks.Path, "old"), bug);
        await using var now = CreateRunner(Path.Combine(disks.Path, "new"), fix ?? "");
        var isGone = KnownIssueFile.ShippedIssues.ToLookup(issue => issue.Id == bug);
        var findings = new LifeFindings(new([.. isGone[false]], [.. isGone[true]]), []);
        var guard = GuardTable.Cases.First(one => one is { Family: "old", IsNightly: false }
            && Regex.IsMatch(one.Text, steps, RegexOptions.None, TimeSpan.FromMinutes(1)));

        foreach (var life in guard.Life.ListPrefixes(guard.Phase.Depth))
        {
            var before = await old.RunAsync(life, TrialKind.First, default);
            findings.Add(new(life, before, await now.RunAsync(life, TrialKind.First, default)));
        }

        var harms = findings.DecideAll().Findings.Where(one => one is { Passes: false, Change.IsViolation: true });
        Assert.That(harms.Select(one => one.Change.Now).Distinct(), Is.EqualTo(harm is null ? [] : (string[])[harm]));
    }

    private static LifeRunner CreateRunner(string folder, string defect) => LifeSession.CreateRunner(
        Subjects.Name(Driver.Process, BuiltPrograms.Node, null, commit: null),
        RandomPlans.Defaults with { NodeEnv = RandomPlans.Defaults.NodeEnv.Add("ELASTICKV_DEFECT", defect) },
        folder);
}
