using System.Buffers.Binary;
using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class KeyNumbersTests
{
    [Test]
    public void Eight_bytes_of_a_key_are_found_as_a_number_in_any_layout(
        [Values(" *(object+16) = 0x{0:x}", "rax {0:X16}", "main.f({{0x{1:x}?, 0x20}})", "w={0}", "w={2}", "0o{3}")]
        string layout,
        [Values(0, 5, 24)] int start,
        [Values] bool isKey)
    {
        var key = Scans.Noise(32);
        key[start + 7] |= 0x80;
        var word = BinaryPrimitives.ReadUInt64LittleEndian(key.AsSpan(start)) ^ (isKey ? 0UL : 1UL);
        var signed = unchecked((long)word);
        object[] forms = [word, BinaryPrimitives.ReverseEndianness(word), signed, Convert.ToString(signed, 8)];
        var log = $"the node has started\n{string.Format(CultureInfo.InvariantCulture, layout, forms)}\nit stops\n";
        var run = Scans.Run([Scans.NewDisk().With("node.log", Encoding.ASCII.GetBytes(log))]) with { Kek = key };

        Assert.That(Scans.Check(run).Violations.SingleOrDefault()?.Kind, Is.EqualTo(isKey ? "key-leak" : null));
    }
}
