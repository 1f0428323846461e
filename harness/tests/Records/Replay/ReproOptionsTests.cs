using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Harness.Tests.Records.Replay;

internal sealed class ReproOptionsTests
{
    private static readonly RunSubject Usual = new(RunSubject.ProcessDriver, "/repo/node")
    {
        IsNamed = true,
        KnownIssues = "elastickv",
        MoreKnownIssues = ["/repo/own.json"],
        DroppedKnownIssues = ["U-04"],
        AcceptsKnown = true,
        OfProject =
        [
            "--node-binary=/repo/node", "--known-issues=elastickv", "--known-issues=/repo/own.json",
            "--drop-known=U-04",
        ],
    };

    [Test]
    public void Only_what_differs_from_the_project_file_is_named()
    {
        Assert.That(Format(Usual), Is.Empty);
        Assert.That(Format(Usual with { Node = "/node" }), Is.EqualTo("--node-binary /node"));
        Assert.That(Format(Usual with { DroppedKnownIssues = ["U-05", "U-04"] }), Is.EqualTo("--drop-known U-05"));
    }

    [Test]
    public void Other_lists_are_named_whole_with_their_fixed_bugs() => Assert.That(
        Format(Usual with { MoreKnownIssues = [] }), Is.EqualTo("--known-issues elastickv --drop-known U-04"));

    [Test]
    public void Without_a_project_the_build_is_named() =>
        Assert.That(Format(Usual with { OfProject = null }), Does.StartWith("--node-binary /repo/node --known-issues"));

    [Test]
    public void A_replay_names_the_project_file_and_only_what_overrides_it()
    {
        var usual = Usual with { OfProject = ["--project=/repo/p.json", "--accept-known=true", .. Usual.OfProject!] };
        var typed = Usual with { OfProject = ["--project=/repo/p.json"], MoreKnownIssues = [], AcceptsKnown = false };

        Assert.That(FormatAll(usual), Is.EqualTo("--project /repo/p.json"));
        Assert.That(
            FormatAll(typed with { DroppedKnownIssues = ["A", "B"] }),
            Does.EndWith("/repo/node --known-issues elastickv --drop-known A,B --accept-known=false"));
        Assert.That(FormatAll(typed with { KnownIssues = null }), Does.EndWith("/repo/node --known-issues none"));

        static string FormatAll(RunSubject subject) => string.Join(' ', ReplayCommand.Options(subject));
    }

    private static string Format(RunSubject subject) => string.Join(' ', ReplayCommand.ReproOptions(subject));
}
