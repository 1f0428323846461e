using Elastickv.Jepsen.Harness.Records.Reports.Html;

namespace Elastickv.Jepsen.Harness.Tests.Records.Reports.Html;

internal class ScriptJoinTests
{
    private static readonly Dictionary<string, string> Modules = new()
    {
        ["main.js"] = "import { one } from \"./a.js\";\nimport { two } from \"./b.js\";\none(two);\n",
        ["a.js"] = "import { two } from \"./b.js\";\nexport function one() {}\nconst hidden = two;\n",
        ["b.js"] = "export const two = 2;\nexport async function three() {}\n",
    };

    [Test]
    public void Each_module_appears_once_after_its_imports() => Assert.That(ScriptBundler.Of("main.js", name => Modules[name]), Is.EqualTo(
        """
        const modules = {};
        modules["b.js"] = (() => {
        const two = 2;
        async function three() {}
        return { two, three };
        })();
        modules["a.js"] = (() => {
        const { two } = modules["b.js"];
        function one() {}
        const hidden = two;
        return { one };
        })();
        modules["main.js"] = (() => {
        const { one } = modules["a.js"];
        const { two } = modules["b.js"];
        one(two);
        return {  };
        })();

        """));

    [Test]
    public void Every_script_of_the_page_is_used()
    {
        var page = PageTemplate.Read();

        Assert.That(
            PageTemplate.Names(".js").Select(name => $"modules[\"{name}\"] = "),
            Is.Not.Empty.And.All.Matches<string>(
                line => line is not null && page.Contains(line, StringComparison.Ordinal)));
    }
}
