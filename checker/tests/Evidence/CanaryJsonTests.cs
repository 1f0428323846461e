using System.Text;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Tests.Evidence;

internal sealed class CanaryJsonTests
{
    [TestCase("""{"phase":"phase1","type":"list","key":"r1","value":"AQID","acked":true,"operation":12,"acknowledgement":15}""")]
    [TestCase("""{"phase":"phase0","type":"string","key":"r2","value":"","acked":false}""")]
    public void The_documented_line_is_written_as_it_was_read(string line)
    {
        var stream = new MemoryStream();
        using (var writer = new CanaryWriter(stream))
            writer.Append([Parse(line)]);

        Assert.That(Encoding.UTF8.GetString(stream.ToArray()), Is.EqualTo(line + "\n"));
    }

    [Test]
    public void A_canary_without_a_type_defaults_to_string() =>
        Assert.That(Parse("""{"other":{"type":"list"},"phase":"p","key":"k","value":"","acked":true}""").Type, Is.EqualTo(CanaryType.Text));

    [Test]
    public void A_property_of_the_wrong_kind_is_named([Values("phase", "type", "key", "acked", "operation", "acknowledgement")] string name) =>
        Assert.That(() => Parse($"{{\"{name}\":[]}}"), Throws.TypeOf<FormatException>().With.Message.StartsWith($"\"{name}\" is n"));

    [Test]
    public void Phase_key_value_and_acked_are_required([Values("phase", "key", "value", "acked")] string name) =>
        Assert.That(
            () => Parse("""{"phase":"p","key":"k","value":"","acked":true}""".Replace(name, "other", StringComparison.Ordinal)),
            Throws.TypeOf<FormatException>().With.Message.EqualTo("\"phase\", \"key\", \"value\" or \"acked\" is missing"));

    private static Canary Parse(string line) => new CanaryJson().Parse(Encoding.UTF8.GetBytes(line))!;
}
