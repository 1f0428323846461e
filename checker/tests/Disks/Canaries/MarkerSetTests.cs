using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class MarkerSetTests
{
    [TestCase(Phase.Phase2, Phase.Phase0, "second")]
    [TestCase(Phase.Phase0, Phase.Phase2, "first")]
    [TestCase(Phase.Phase1, Phase.Phase1, "first")]
    [TestCase("phase7", Phase.Phase2, "second")]
    public void Of_two_writes_of_a_value_that_of_the_earlier_phase_counts(string first, string second, string key) =>
        Assert.That(Of(Scans.Written(Scans.Late, "first", first), Scans.Written([.. Scans.Late], "second", second)).Markers.Single().Canary!.Key, Is.EqualTo(key));

    [TestCase(Phase.Bootstrapped, 0)]
    [TestCase(Phase.Phase1, 1)]
    public void A_low_entropy_value_counts_as_skipped_only_if_some_location_forbids_it(string phase, int tooPlain)
    {
        var set = Of(Scans.Written(new byte[16], phase: phase), Scans.Written(Scans.Late[..15]));

        Assert.That((set.Markers.Length, set.TooShort, set.TooPlain), Is.EqualTo((0, 1, tooPlain)));
    }

    [TestCase("Main Street 17, Leeds", "")]
    [TestCase("L'Haÿ-les-Roses7", "Latin-1")]
    [TestCase("L'Haÿ-les-Roses", "")]
    [TestCase("éééééééééééééééééé", "")]
    [TestCase("улица Ленина, дом 7", "UTF-16 UTF-16")]
    public void Other_character_encodings_are_searched_only_if_distinctive(string text, string spellings) => Assert.That(
        string.Join(' ', Of(Scans.Written(Encoding.UTF8.GetBytes(text))).Markers.Select(marker => marker.Spelling).OfType<string>()), Is.EqualTo(spellings));

    [Test]
    public void Binary_values_have_no_other_character_encodings() => Assert.That(Spellings.Of(Scans.Written([0xFF, .. Scans.Late])), Is.Empty);

    [TestCase("own", 4)]
    [TestCase("backup/keys.json", 4)]
    [TestCase("backup/other.json", 0)]
    public void Keys_come_from_the_sidecar_and_from_copies_by_its_usual_name(string path, int keys)
    {
        var image = new Disk("n1").With(path, RealNode.Sidecar).With("torn/keys.json", [1])
            .Image with
        { SidecarPath = "own" };

        var markers = Of(TestRun.Of([image, image], [], kek: Scans.Late) with { NextKek = RealNode.Kek }).Markers;

        string?[] secrets = ["the KEK", "the next KEK", .. Enumerable.Range(1, keys).Select(id => $"data key {id}"), .. new string?[keys]];
        Assert.That(markers.Select(marker => marker.Secret), Is.EqualTo(secrets));
    }

    [TestCase(32, 5)]
    [TestCase(0, 0)]
    public void With_a_wrong_KEK_only_it_and_the_controls_are_searched_for_and_without_one_nothing(int length, int markers) => Assert.That(
        Of(TestRun.Of([new Disk("n1").With("keys.json", RealNode.Sidecar).Image], [], kek: Scans.Late[..length]))
            .Markers, Has.Length.EqualTo(markers));

    private static MarkerSet Of(params Canary[] canaries) => Of(TestRun.Of([], canaries));

    private static MarkerSet Of(RunRecord run) => MarkerSet.Of(run, new PlacementRules(run.PhasesReached));
}
