using Elastickv.Jepsen.Checker.Formats.Json;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Json;

internal sealed class Utf8NamesTests
{
    [Test]
    public void Each_name_of_up_to_256_bytes_is_kept_once()
    {
        string[] all = ["", "\0", "a", "\0a", "é", "1234567", "\a1234567", "a12345678", "b12345678", new('x', 256), .. Enumerable.Range(0, 600).Select(i => $"k{i}")];
        var names = new Utf8Names();
        var first = Array.ConvertAll(all, name => names.Get(Utf8(name)));

        Assert.That(first, Is.EqualTo(all));
        Assert.That(first.Where(name => !ReferenceEquals(name, names.Get(Utf8(name)))), Is.Empty);
        Assert.That(names.Get(Filled(257)), Is.EqualTo(new string('x', 257)));
    }
}
