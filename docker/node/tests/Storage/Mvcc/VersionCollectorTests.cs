using System.Text;
using Elastickv.Node.Storage.Mvcc;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Node.Tests.Storage.Mvcc;

public sealed class VersionCollectorTests
{
    private const ulong Second = 1_000 << 16;

    [Test]
    public void Each_key_keeps_its_newest_old_version_and_all_newer_ones()
    {
        using var fixture = new MvccFixture();
        var time = new FakeTimeProvider();
        var collector = new VersionCollector(fixture.Rows, TimeSpan.FromSeconds(60), time);
        var keys = Enumerable.Range(0, 300).Select(number => $"k{number}").ToList();
        foreach (var second in (ulong[])[1, 2, 90, 100])
        {
            fixture.Apply(second * Second, transaction => keys.ForEach(key =>
                transaction.Put(Encoding.ASCII.GetBytes(key), Encoding.ASCII.GetBytes($"{second}"))));
        }

        fixture.Put("cold", "kept", Second);
        collector.Step();
        Assert.That(keys.Select(key => fixture.GetAt(key, Second)), Is.All.EqualTo("1"));

        time.Advance(TimeSpan.FromSeconds(10));
        for (var step = 0; step < 3; step++)
            collector.Step();

        Assert.That(keys.Select(key => fixture.GetAt(key, Second)), Is.All.Null);
        Assert.That(keys.Select(key => fixture.GetAt(key, 40 * Second)), Is.All.EqualTo("2"));
        Assert.That(keys.Select(key => fixture.GetAt(key, 90 * Second)), Is.All.EqualTo("90"));
        Assert.That(fixture.Get("cold"), Is.EqualTo("kept"));
    }
}
