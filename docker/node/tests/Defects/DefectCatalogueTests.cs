using System.Text.RegularExpressions;
using Elastickv.Node.Configuration;
using Elastickv.Node.Defects;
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
        var changed = DefectCatalogue.All.ToDictionary(defect => defect.Name, defect => SeamConflicts.Changed(defect).ToList(), StringComparer.Ordinal);

        Assert.That(changed.Where(defect => defect.Value.Count == 0).Select(defect => defect.Key), Is.Empty, "these change nothing");
        Assert.That(SeamConflicts.Seams.Select(seam => seam.Name).Except(changed.SelectMany(defect => defect.Value), StringComparer.Ordinal), Is.Empty, "these are needed by no defect");
    }

    [Test]
    public void A_defect_is_at_one_seam_unless_it_is_named_here()
    {
        string[] onlyWatchAtSecond = ["spill-file", "values-in-journal", "nonce-count-per-term", "forwarded-writes-clear", "restored-clear", "snapshot-clear"];
        string[] needTheirOccasionAtSecond = ["barrier-left-shut", "barrier-reopened", "seal-failure-swallowed", "lease-entries-clear"];

        Assert.That(
            DefectCatalogue.All.Select(defect => (defect.Name, Seams: SeamConflicts.Changed(defect).Count())).Where(defect => defect.Seams != 1),
            Is.EquivalentTo(onlyWatchAtSecond.Concat(needTheirOccasionAtSecond).Select(name => (name, 2))));
    }

    [Test]
    public void Defects_of_different_parts_are_planted_together()
    {
        var both = DefectCatalogue.Plant(["stale-read", "log-unsynced"]);

        Assert.That(both.Clients, Is.Not.EqualTo(NodeSeams.Sound.Clients));
        Assert.That(both.Log, Is.Not.EqualTo(NodeSeams.Sound.Log));
    }

    [Test]
    public void Two_defects_in_one_part_are_refused_by_name() =>
        Assert.That(() => DefectCatalogue.Plant(["stale-read", "ack-before-commit"]), Throws.TypeOf<UsageException>().With.Message.Contains("stale-read and ack-before-commit"));

    [Test]
    public void An_unknown_name_is_answered_with_the_known_ones() =>
        Assert.That(() => DefectCatalogue.Plant(["nonsense"]), Throws.TypeOf<UsageException>().With.Message.Contains("\"nonsense\"").And.Message.Contains("stale-read"));

    [Test]
    public void The_list_has_a_line_a_defect_with_its_fields_parted_by_tabs()
    {
        using var list = new StringWriter();
        DefectCatalogue.Write(list);
        var lines = list.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.That(lines.Select(line => line.Split('\t')[0]), Is.EqualTo(DefectCatalogue.All.Select(defect => defect.Name)));
        Assert.That(lines.Select(line => line.Split('\t').Count(field => field.Trim().Length > 0)), Has.All.EqualTo(Fields));
    }

    [GeneratedRegex("^[a-z0-9]+(-[a-z0-9]+)*$", RegexOptions.ExplicitCapture)]
    private static partial Regex Name();

    [GeneratedRegex("^(D-[0-9]{2,3}|H-(0[1-9]|1[0-2])|U-[0-9]{2})$", RegexOptions.ExplicitCapture)]
    private static partial Regex Id();
}
