using Elastickv.Jepsen.Checker.Consistency.Models;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class JudgeProgressTests
{
    [Test]
    public void Time_counts_for_reading_until_that_ends_and_then_for_the_check()
    {
        var clock = new FakeTimeProvider();
        var progress = new HistoryCheckProgress(clock);
        clock.Advance(TimeSpan.FromSeconds(2));
        Assert.That((progress.IsParsed, progress.ParseTime, progress.CheckTime), Is.EqualTo((false, TimeSpan.FromSeconds(2), TimeSpan.Zero)));

        progress.EndParsing();
        clock.Advance(TimeSpan.FromSeconds(3));
        Assert.That((progress.IsParsed, progress.ParseTime, progress.CheckTime), Is.EqualTo((true, TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(3))));
    }
}
