namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>CI runs the main job through <c>.ci/decided</c>.</summary>
[TestFixture]
internal sealed class DecidedScriptTests
{
    [TestCase(0, 1, 0)]
    [TestCase(1, 0, 1)]
    [TestCase(2, 0, 0)]
    [TestCase(2, 1, 1)]
    [TestCase(2, 2, 2)]
    public async Task Only_an_unknown_run_is_repeated_and_only_once(int first, int second, int expected)
    {
        var marker = Path.Combine(Path.GetTempPath(), $"jepsen-cli-{Guid.NewGuid()}");
        try
        {
            var job = $"[ -e {marker} ] && exit {second}; touch {marker}; exit {first}";

            var (code, _) = await Checkout.RunAsync(Path.Combine(Checkout.Root, ".ci", "decided"), "sh", "-c", job);

            Assert.That(code, Is.EqualTo(expected));
        }
        finally
        {
            File.Delete(marker);
        }
    }
}
