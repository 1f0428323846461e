using Elastickv.Jepsen.Checker.Formats.Sidecars;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Sidecars;

internal sealed class SidecarFileTests
{
    [TestCase("keys.json,encryption/keys.json,old/encryption/keys.json", null, ExpectedResult = "encryption/keys.json")]
    [TestCase("a/keys.json,a/b/encryption/keys.json", null, ExpectedResult = "a/b/encryption/keys.json")]
    [TestCase("a/keys.json,keys.json", null, ExpectedResult = "keys.json")]
    [TestCase("a/keys.json,b/keys.json", null, ExpectedResult = null)]
    [TestCase("old-keys.json", null, ExpectedResult = null)]
    [TestCase("keys.json (deleted)", null, ExpectedResult = null)]
    [TestCase("keys.json,mine", "mine", ExpectedResult = "mine")]
    public string? The_sidecar_is_the_configured_path_or_the_single_best_candidate(string paths, string? given) =>
        SidecarFile.Of(ImageOf([.. paths.Split(',').Select(path => FileOf([], path))]) with { SidecarPath = given })?.Path;
}
