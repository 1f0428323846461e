namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class CheckDatesTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Test]
    public async Task A_stale_read_is_shown_in_plain_words_and_with_dates([Values("T", " ")] string separator)
    {
        var run = await CheckAsync($"2026-12-29{separator}");

        Assert.That(run.Code, Is.EqualTo(1), run.Error);
        Assert.That(run.Output, Does.Contain("returned an old value").And.Contain("2026-12-29T03:00:03.5Z"));
    }

    [Test]
    public async Task A_wrong_date_is_not_blamed_on_the_format() =>
        Assert.That((await CheckAsync("Tuesday ")).Error, Does.Contain("RFC 3339").And.Not.Contain("--format"));

    private async Task<CommandLineRun> CheckAsync(string day)
    {
        await File.WriteAllTextAsync(_file, $$"""
            {"process":0,"type":"invoke","f":"write","value":1,"time":"{{day}}03:00:01Z"}
            {"process":0,"type":"ok","f":"write","value":1,"time":"{{day}}03:00:02Z"}
            {"process":1,"type":"invoke","f":"read","time":"{{day}}03:00:03.5Z"}
            {"process":1,"type":"ok","f":"read","value":null,"time":"{{day}}03:00:04Z"}

            """);
        return await CommandLineRun.OfAsync("check", "--model", "register", _file);
    }
}
