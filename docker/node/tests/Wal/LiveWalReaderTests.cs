using Elastickv.Node.Raft;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Tests.Wal;

public sealed class LiveWalReaderTests
{
    private LogFixture _fixture;

    [SetUp]
    public void SetUp() => _fixture = new LogFixture();

    [TearDown]
    public void TearDown() => _fixture.Dispose();

    [Test]
    public async Task A_log_is_read_consistently_while_it_is_written_and_old_segments_are_released()
    {
        using var log = _fixture.Open(out _);
        LogFixture.Append(log, LogFixture.Entry(1));
        using var enough = new CancellationTokenSource();
        var writing = Task.Run(() => Write(log, enough.Token));

        for (var last = 0ul; last < 500 && !writing.IsCompleted;)
        {
            var indices = LiveWalReader.Read(_fixture.Path).Entries.Select(entry => entry.Index).ToArray();
            Assert.That(indices, Is.EqualTo(Enumerable.Range(0, indices.Length).Select(i => indices[0] + (ulong)i)));
            last = Math.Max(last, indices[^1]);
        }

        await enough.CancelAsync();
        await writing;
    }

    /// <summary>A segment is made longer than it needs to be, and cut to its length when the next begins: whoever reads it then finds less than there was.</summary>
    [Test]
    public async Task A_segment_may_be_cut_while_it_is_read()
    {
        using (var log = _fixture.Open(out _))
            LogFixture.Append(log, LogFixture.Entry(1), LogFixture.Entry(2));
        using var segment = new FileStream(_fixture.FirstSegment, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite);
        using var enough = new CancellationTokenSource();
        var cutting = Task.Run(() => Cut(segment, enough.Token));

        for (var time = 0; time < 100; time++)
            Assert.That(LiveWalReader.Read(_fixture.Path).Entries.Select(entry => entry.Index), Is.EqualTo(new ulong[] { 1, 2 }));

        await enough.CancelAsync();
        await cutting;
    }

    [Test]
    public void A_log_that_stays_damaged_is_refused()
    {
        using (var log = _fixture.Open(out _))
            LogFixture.Append(log, LogFixture.Entry(1), LogFixture.Entry(2));
        var bytes = File.ReadAllBytes(_fixture.FirstSegment);
        bytes[100] ^= 1;
        File.WriteAllBytes(_fixture.FirstSegment, bytes);

        Assert.That(() => LiveWalReader.Read(_fixture.Path), Throws.TypeOf<WalDamagedException>());
    }

    private static void Cut(FileStream segment, CancellationToken enough)
    {
        var length = segment.Length;
        while (!enough.IsCancellationRequested)
        {
            segment.SetLength(length + (8 << 20));
            Thread.Sleep(2);
            segment.SetLength(length);
            Thread.Sleep(20);
        }
    }

    private static void Write(WriteAheadLog log, CancellationToken enough)
    {
        for (var index = 2ul; !enough.IsCancellationRequested; index++)
        {
            LogFixture.Append(log, LogFixture.Entry(index, size: 1500));
            if (index % 10 != 0)
                continue;
            log.Append(new SnapshotMarker(index - 5, 1, ConfState.Empty));
            log.Sync();
            log.ReleaseBefore(index - 5);
        }
    }
}
