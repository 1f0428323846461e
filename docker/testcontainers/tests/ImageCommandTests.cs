namespace Testcontainers.Elastickv.Tests;

public sealed class ImageCommandTests
{
    [Test]
    public void Flags_follow_an_entry_point_directly() => Assert.That(ImageCommand.ProgramOf(["/app"], ["--help"]), Is.Empty);

    [Test]
    public void Without_an_entry_point_they_follow_the_default_command() =>
        Assert.That(ImageCommand.ProgramOf(null, ["/app"]), Is.EqualTo(["/app"]));

    [TestCase("/app")]
    [TestCase("exec /app")]
    public void A_shell_command_forwards_the_flags(string script) =>
        Assert.That(ImageCommand.ProgramOf([""], ["/bin/sh", "-c", script]), Is.EqualTo(["/bin/sh", "-c", "exec /app \"$@\"", "node"]));

    [Test]
    public void An_image_without_an_entry_point_or_command_is_rejected() =>
        Assert.That(() => ImageCommand.ProgramOf([], null), Throws.TypeOf<ElastickvException>());
}
