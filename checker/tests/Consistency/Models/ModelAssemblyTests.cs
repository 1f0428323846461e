using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Models;

internal sealed class ModelAssemblyTests
{
    private static readonly string Tests = typeof(ModelAssemblyTests).Assembly.Location;

    [TestCase("missing.dll", "does not exist")]
    [TestCase("nunit.framework.dll", "contains no model: it needs a public class that implements IModel<TState> and has a parameterless constructor")]
    [TestCase("Elastickv.Jepsen.Checker.Tests.runtimeconfig.json", "is not a model assembly for this suite: ")]
    public void A_file_without_models_is_refused_with_the_reason(string file, string reason)
    {
        var path = Path.Combine(Path.GetDirectoryName(Tests)!, file);

        Assert.That(() => ModelAssembly.Load(path), Throws.TypeOf<MalformedInputException>().With.Message.StartsWith($"{path}: {reason}"));
    }
}
