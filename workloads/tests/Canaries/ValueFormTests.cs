using System.Text;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;

namespace Elastickv.Jepsen.Workloads.Tests.Canaries;

[Category("Slow")]
internal sealed class ValueFormTests
{
    private static byte[] Canary
    {
        get
        {
            using var codec = new CanaryCodec(1);
            return CanaryCodec.OnDisk(codec.Encode(new CanaryContent(1, 2, 3, 4)));
        }
    }

    private static IEnumerable<ValueShape> Sized => Enum.GetValues<ValueShape>().Where(shape => shape != ValueShape.Odd);

    [Test]
    public void A_padded_value_has_its_size_and_strips_back_to_its_canary([ValueSource(nameof(Sized))] ValueShape shape, [Values(0, 47, 48, 500, 1 << 20)] int size)
    {
        var form = new ValueForm(size, shape);

        var value = form.Fill(Canary);

        Assert.Multiple(() =>
        {
            Assert.That(value, Has.Length.EqualTo(Math.Max(size, Canary.Length + (shape == ValueShape.EnvelopeFirst ? 1 : 0))));
            Assert.That(form.Strip(value).ToArray(), Is.EqualTo(Canary));
            Assert.That(value[0], Is.EqualTo(shape == ValueShape.EnvelopeFirst ? 1 : (byte)'C'));
        });
    }

    [Test]
    public void A_modified_value_is_not_stripped_to_its_canary([Values] ValueShape shape)
    {
        var form = new ValueForm(500, shape);
        var value = form.Fill(Canary);
        value[^1] ^= 0x40;

        Assert.That(form.Strip(value).ToArray(), Is.EqualTo(value));
    }

    [Test]
    public void Odd_values_have_every_first_byte_and_lengths_around_each_limit()
    {
        using var codec = new CanaryCodec(1);
        var form = new ValueForm(0, ValueShape.Odd);
        var canaries = Enumerable.Range(0, 500).Select(operation => CanaryCodec.OnDisk(codec.Encode(new CanaryContent(operation, 2, 3, 4)))).ToList();
        var values = canaries.ConvertAll(canary => form.Fill(canary));

        Assert.Multiple(() =>
        {
            Assert.That(values.Select(value => value[0]).Distinct(), Is.EquivalentTo(new byte[] { 0, 1, 2, (byte)'C' }));
            Assert.That(values.Select(value => value.Length), Is.SupersetOf(new[] { 255, 256, 257, 65_535, 65_536, 65_537, 1 << 20 }));
            Assert.That(values.Select(value => form.Strip(value).ToArray()), Is.EqualTo(canaries));
            Assert.That(form.IsPlain, Is.False);
        });
    }

    [Test]
    public void The_text_shape_pads_with_lowercase_letters_and_spaces()
    {
        var value = Encoding.ASCII.GetString(new ValueForm(300, ValueShape.Text).Fill(Canary));

        Assert.That(value[Canary.Length..], Does.Match("^[a-z ]+$"));
    }
}
