using Elastickv.Jepsen.Harness.Doctor;
using Elastickv.Jepsen.Harness.Tests.Clusters.Containers;

namespace Elastickv.Jepsen.Harness.Tests.Doctor;

[Category("Slow")]
internal sealed class EngineExaminationTests
{
    [Test]
    public async Task The_preflight_check_probes_a_real_engine_and_leaves_no_container()
    {
        using var engine = await RealEngine.ConnectAsync();

        var findings = await new EngineExamination(TimeProvider.System, build: null, []).ExamineAsync(default);

        Assert.That(
            findings.Select(finding => finding.Subject),
            Is.EqualTo(
                (string[])
                [
                    "Docker Engine",
                    "Engine's memory",
                    "node image",
                    "toolbox image",
                    "Engine's disk",
                    "packet filter",
                    "packet duplication",
                    "connection resets",
                    "faults"
                ]));
        Assert.That(findings.Where(finding => finding.Grade != Grade.Good).Select(finding => finding.Remedy), Has.None.Null);
        Assert.That(findings.Single(finding => finding.Subject == "Engine's disk").Finding, Does.Match(@"\d GB$"));
        var containers = await engine.Containers.ListAsync("elastickv-jepsen.run", default);
        Assert.That(containers.SelectMany(container => container.Names!), Has.None.EndsWith("-probe"));
    }

    [Test]
    public async Task An_image_from_another_build_is_reported_with_the_remedy()
    {
        using var engine = await RealEngine.ConnectAsync();

        var findings = await new EngineExamination(TimeProvider.System, build: "another", []).ExamineAsync(default);

        Assert.That(findings.Single(finding => finding.Subject == "node image"), Is.EqualTo(findings[2]).And.Property(nameof(Examination.Grade)).EqualTo(Grade.Limited));
        Assert.That(findings[2].Finding, Does.Contain("from a different build"));
        Assert.That(findings[2].Remedy, Is.EqualTo("make images"));
    }
}
