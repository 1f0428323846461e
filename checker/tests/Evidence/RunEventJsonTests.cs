using System.Text;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class RunEventJsonTests
{
    [Test]
    public void An_event_without_nodes_has_an_empty_list()
    {
        var stream = new MemoryStream();
        using (var writer = new TimelineWriter(stream))
            writer.Append(new RunEvent(1, "note", "a", default, null));

        Assert.That(
            Encoding.UTF8.GetString(stream.ToArray()),
            Is.EqualTo("""{"time":1,"kind":"note","name":"a","nodes":[],"version":2}""" + "\n"));
    }

    [Test]
    public void Unknown_properties_are_skipped() =>
        Assert.That(Parse("""{"time":1,"other":{"time":2},"kind":"note","name":"a"}"""), Is.EqualTo(new RunEvent(1, "note", "a", [], null)));

    [Test]
    public void A_property_of_the_wrong_kind_is_named([Values("time", "kind", "name", "nodes", "detail")] string name) =>
        Assert.That(() => Parse($"{{\"{name}\":[1]}}"), Throws.TypeOf<FormatException>().With.Message.StartsWith($"\"{name}\" is not a "));

    [Test]
    public void Nodes_are_a_list() => Assert.That(() => Parse("""{"nodes":"n1"}"""), Throws.TypeOf<FormatException>().With.Message.EqualTo("\"nodes\" is not a list"));

    [Test]
    public void Time_kind_and_name_are_required([Values("time", "kind", "name")] string name) =>
        Assert.That(
            () => Parse("""{"time":1,"kind":"note","name":"a"}""".Replace(name, "other", StringComparison.Ordinal)),
            Throws.TypeOf<FormatException>().With.Message.EqualTo("\"time\", \"kind\" or \"name\" is missing"));

    private static RunEvent? Parse(string line) => new RunEventJson().Parse(Encoding.UTF8.GetBytes(line));
}
