using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Processes;

internal sealed class OwnCommandTests
{
    [TestCase("artifacts/bin/elastickv-jepsen", ExpectedResult = "artifacts/bin/elastickv-jepsen")]
    [TestCase("elastickv-jepsen", ExpectedResult = "elastickv-jepsen")]
    [TestCase("/usr/bin/dotnet", ExpectedResult = "elastickv-jepsen", Description = "a test, for example")]
    [TestCase("", ExpectedResult = "elastickv-jepsen")]
    public string The_suite_command_is_printed_as_the_user_invoked_it(string typed) => OwnCommand.Of(typed);
}
