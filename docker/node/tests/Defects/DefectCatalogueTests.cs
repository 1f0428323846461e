using System.Reflection;
using System.Text.RegularExpressions;
using Elastickv.Node.Configuration;
using Elastickv.Node.Defects;
using Elastickv.Node.Defects.Unscripted;
using Elastickv.Node.Defects.Upstream;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Tests.Defects;

public sealed partial class DefectCatalogueTests
{
    private const int Fields = 5;

    [Test]
    public void Names_are_unique_and_every_defect_is_an_instance_of_a_catalogued_one()
    {
        Assert.That(DefectCatalogue.All.Select(defect => defect.Name), Is.Unique);
        Assert.That(DefectCatalogue.All.Where(defect => !Name().IsMatch(defect.Name) || !Id().IsMatch(defect.Id)).Select(defect => defect.Name), Is.Empty);
    }

    [Test]
    public void Every_defect_changes_a_seam_and_every_seam_serves_a_defect()
    {
        var unscripted = UnscriptedCatalogue.Create(new NodeLog(TextWriter.Null, TimeProvider.System));
        var changed = DefectCatalogue.All.Concat<Plantable>(unscripted).Concat(UpstreamNodeDefects.WithoutScenario)
            .Concat(UpstreamNodeDefects.AtPoints).Concat(DefectCatalogue.Unlisted)
            .ToDictionary(defect => defect.Name, defect => Changed(defect).ToList(), StringComparer.Ordinal);

        Assert.That(changed.Where(defect => defect.Value.Count == 0).Select(defect => defect.Key), Is.Empty, "these change nothing");
        Assert.That(Seam.All.Select(seam => seam.Group).Except(changed.SelectMany(defect => defect.Value),
            StringComparer.Ordinal), Is.Empty, "these are needed by no defect");
    }

    [Test]
    public void Each_defect_changes_one_seam_except_for_the_listed_ones()
    {
        string[] onlyWatchAtSecond =
        [
            "spill-file", "values-in-journal", "nonce-count-per-term", "forwarded-writes-clear", "restored-clear",
            "snapshot-clear", "backlog-lost-in-replay",
        ];
        string[] needTheirOccasionAtSecond =
        [
            "barrier-left-shut",
            "barrier-reopened",
            "restore-resets-epoch",
            "seal-failure-swallowed",
            "lease-entries-clear",
            "key-service-fails-open",
        ];

        Assert.That(
            DefectCatalogue.All.Where(defect => defect.Id[0] != 'U').Select(
                defect => (defect.Name, Seams: Changed(defect).Count())).Where(defect => defect.Seams != 1),
            Is.EquivalentTo(onlyWatchAtSecond.Concat(needTheirOccasionAtSecond).Select(name => (name, 2))
                .Append(("lost-sidecar-accepted", 3))));
    }

    [Test]
    public void Defects_of_different_parts_are_planted_together()
    {
        var both = DefectCatalogue.Plant(["stale-read", "log-unsynced"]);

        Assert.That(both.Clients, Is.Not.EqualTo(NodeSeams.Correct.Clients));
        Assert.That(both.Log, Is.Not.EqualTo(NodeSeams.Correct.Log));
    }

    [Test]
    public void Two_defects_that_replace_one_part_are_refused_in_one_line() => Assert.That(
        () => DefectCatalogue.Plant(["barrier-stuck", "barrier-left-shut"]),
        Throws.TypeOf<UsageException>().With.Message.Match(@"barrier-stuck and barrier-left-shut.*Barrier"));

    [Test]
    public void Decorators_of_one_part_are_stacked()
    {
        var outer = DefectCatalogue.Plant(["stale-read", "ack-before-commit"]).Clients(null!);
        var inner = outer.GetType().BaseType!.GetFields(
            BindingFlags.Instance | BindingFlags.NonPublic).Single().GetValue(outer)!;

        Assert.That(outer.GetType().DeclaringType!.Name, Is.EqualTo("AckBeforeCommit"));
        Assert.That(inner.GetType().DeclaringType!.Name, Is.EqualTo("StaleRead"));
    }

    [Test]
    public void Different_steps_of_one_record_are_planted_together()
    {
        var both = DefectCatalogue.Plant(["capable-without-kek", "newcomer-unchecked"]);

        Assert.That(
            Seam.ChangedIn(both).Select(seam => seam.Name), Is.EquivalentTo(["Admin.Telling", "Admin.Admitting"]));
    }

    [Test]
    [Category("Slow")]
    public void Every_defect_can_be_planted_on_top_of_all_upstream_bugs()
    {
        foreach (var defect in DefectCatalogue.All)
            Assert.That(() => DefectCatalogue.Plant(["upstream", defect.Name]), Throws.Nothing, defect.Name);
    }

    [Test]
    public void An_upstream_bug_id_plants_only_that_bug() =>
        Assert.That(
            Seam.ChangedIn(DefectCatalogue.Plant(["u-16"])).Select(seam => seam.Name),
            Is.EqualTo(["Start.RaisesEpochsEarly"]));

    [Test]
    public void The_environment_adds_defects_to_those_of_the_flag()
    {
        var options = NodeOptionsReader.Read(
            ["--raftId", "n1", "--defect", "stale-read"], name => name == "ELASTICKV_DEFECT" ? "upstream, U-05" : null);

        Assert.That(options.Defects, Is.EqualTo(["stale-read", "upstream", "U-05"]));
    }

    [Test]
    public void An_unknown_defect_name_is_rejected_with_the_list_of_known_names() =>
        Assert.That(() => DefectCatalogue.Plant(["nonsense"]), Throws.TypeOf<UsageException>().With.Message.Contains("\"nonsense\"").And.Message.Contains("stale-read"));

    [Test]
    public void The_list_has_one_tab_separated_line_per_defect()
    {
        using var list = new StringWriter();
        DefectCatalogue.Write(list);
        var lines = list.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.That(lines.Select(line => line.Split('\t')[0]), Is.EqualTo(DefectCatalogue.All.Select(defect => defect.Name)));
        Assert.That(lines.Select(line => line.Split('\t').Count(field => field.Trim().Length > 0)), Has.All.EqualTo(Fields));
    }

    private static IEnumerable<string> Changed(Plantable defect) =>
        Seam.ChangedIn(SeamComposer.Compose([defect])).Select(seam => seam.Group).Distinct(StringComparer.Ordinal);

    [GeneratedRegex("^[a-z0-9]+(-[a-z0-9]+)*$", RegexOptions.ExplicitCapture)]
    private static partial Regex Name();

    [GeneratedRegex("^(D-[0-9]{2,3}|H-(0[1-9]|1[0-2])|U-[0-9]{2})$", RegexOptions.ExplicitCapture)]
    private static partial Regex Id();
}
