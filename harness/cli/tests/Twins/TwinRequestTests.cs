using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

internal sealed class TwinRequestTests
{
    [TestCase(RunSubject.ProcessDriver, 1, ExpectedResult = 1)]
    [TestCase(RunSubject.ProcessDriver, 2, ExpectedResult = 7)]
    [TestCase(RunSubject.ProcessDriver, 8, ExpectedResult = 8)]
    [TestCase(RunSubject.DockerDriver, 1, ExpectedResult = 1)]
    [TestCase(RunSubject.DockerDriver, 2, ExpectedResult = 9)]
    [TestCase(RunSubject.DockerDriver, 20, ExpectedResult = 20)]
    public double The_announced_time_of_lives_depends_on_the_driver(string driver, int minutes) =>
        new TwinRequest(new(driver, "node"), Base: null, Overrides.None)
        {
            Tables = [],
            Duration = TimeSpan.FromMinutes(minutes),
        }.ExpectedDuration.TotalMinutes;
}
