namespace Testcontainers.Elastickv.Tests;

public sealed class ImageUserTests
{
    private const string Passwd = "root:x:0:0::/:/none\nnode:x:65532:70::/:/none\n";
    private const string Group = "root:x:0:\ndisk:x:6:\n";

    [TestCase("65532", 65532, 70)]
    [TestCase("node", 65532, 70)]
    [TestCase("1000", 1000, 0)]
    [TestCase("1000:1001", 1000, 1001)]
    [TestCase("node:6", 65532, 6)]
    public void An_image_user_resolves_to_a_uid_and_gid(string user, int uid, int gid) =>
        Assert.That(ImageUser.Parse(user, Passwd, ""), Is.EqualTo(new ImageUser(uid, gid)));

    [Test]
    public void A_group_may_have_a_name_without_a_fourth_field() =>
        Assert.That(ImageUser.Parse("node:disk", Passwd, Group), Is.EqualTo(new ImageUser(65532, 6)));

    [TestCase("nobody")]
    [TestCase("node:wheel")]
    public void An_unknown_user_name_is_rejected(string user) =>
        Assert.That(() => ImageUser.Parse(user, Passwd, Group), Throws.TypeOf<ElastickvException>().With.Message.Contains(user));
}
