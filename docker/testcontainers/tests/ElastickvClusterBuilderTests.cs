namespace Testcontainers.Elastickv.Tests;

public sealed class ElastickvClusterBuilderTests
{
    [TestCase(0)]
    [TestCase(ElastickvClusterBuilder.MaxNodes + 1)]
    public void An_out_of_range_node_count_is_rejected(int count) =>
        Assert.That(() => new ElastickvClusterBuilder("image").WithNodes(count), Throws.TypeOf<ArgumentOutOfRangeException>());

    [Test]
    public void A_kek_of_another_length_is_refused() =>
        Assert.That(() => new ElastickvClusterBuilder("image").WithKek(new byte[31]), Throws.ArgumentException.With.Message.Contains("32"));

    [Test]
    public async Task Every_method_returns_a_new_builder()
    {
        var plain = new ElastickvClusterBuilder("image").WithKek(new byte[32]);

        await using var other = plain.WithKek(Enumerable.Repeat((byte)7, 32).ToArray()).Build();
        await using var first = plain.Build();

        Assert.That((first.Kek.Span[0], other.Kek.Span[0]), Is.EqualTo(((byte)0, (byte)7)));
    }
}
