using Elastickv.Jepsen.Harness.Doctor;

namespace Elastickv.Jepsen.Harness.Tests.Doctor;

internal sealed class MachineExaminationTests
{
    [Test]
    public void An_existing_binary_passes_the_preflight_check()
    {
        var binary = Examine(Environment.ProcessPath!).First(examination => examination.Subject == "node binary");

        Assert.That(binary, Is.EqualTo(new Examination("node binary", Grade.Good, Environment.ProcessPath!)));
    }

    [Test]
    public void A_missing_binary_is_reported_with_the_remedy()
    {
        var binary = Examine("/no/such/node").First(examination => examination.Subject == "node binary");

        Assert.That(binary.Grade, Is.EqualTo(Grade.Missing));
        Assert.That(binary.Remedy, Does.Contain("make build"));
    }

    [Test]
    public void The_disk_of_a_store_is_checked_even_before_the_store_exists() =>
        Assert.That(Examine("/no/such/node").Select(examination => examination.Subject), Has.Some.EqualTo("disk of /no/such/store"));

    [Test]
    public void A_store_that_cannot_be_written_and_the_key_services_are_listed()
    {
        var found = new MachineExamination("node", "/dev/null/store").Examine().ToDictionary(one => one.Subject);

        Assert.That(found["disk of /dev/null/store"].Finding, Does.StartWith("no run can be stored"));
        Assert.That(found, Does.ContainKey("key service vault"));
    }

    [TestCase(3L << 30, Grade.Good)]
    [TestCase(1L << 30, Grade.Limited)]
    [TestCase(1L << 20, Grade.Missing)]
    public void A_resource_amount_gets_a_status_and_a_remedy_unless_it_is_sufficient(long bytes, Grade grade)
    {
        var examination = MachineExamination.GradeBytes("memory", bytes, 512 << 20, 2L << 30, "buy more");

        Assert.That(examination.Grade, Is.EqualTo(grade));
        Assert.That(examination.Remedy is null, Is.EqualTo(grade == Grade.Good));
    }

    private static List<Examination> Examine(string binary) => [.. new MachineExamination(binary, "/no/such/store").Examine()];
}
