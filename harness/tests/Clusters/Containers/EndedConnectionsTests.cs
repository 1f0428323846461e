using Elastickv.Jepsen.Harness.Clusters.Containers;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Containers;

internal class EndedConnectionsTests
{
    [Test]
    public void Both_ends_of_a_connection_parse_as_one_and_error_lines_are_ignored()
    {
        const string Output = """
            ESTAB 0      0               10.192.0.2:41234          10.192.0.3:50051
            SOCK_DESTROY answers: Operation not permitted
            ESTAB 0      0      [::ffff:10.192.0.3]:50051 [::ffff:10.192.0.2]:41234
            """;

        Assert.That(EndedConnections.Parse(Output), Is.EqualTo([(41234, 50051)]));
    }
}
