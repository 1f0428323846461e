using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// Bundles ECMAScript modules into one script, since a page opened from disk cannot load modules. Supports only named
/// imports from <c>./name.js</c>, and exported functions, classes and constants.
/// </summary>
internal static partial class ScriptBundler
{
    /// <param name="entry">The module to begin with.</param>
    /// <param name="read">Gives the text of a module by its name.</param>
    public static string Of(string entry, Func<string, string> read)
    {
        var script = new StringBuilder("const modules = {};\n");
        Append(script, entry, read, []);
        return script.ToString();
    }

    private static void Append(StringBuilder script, string name, Func<string, string> read, HashSet<string> seen)
    {
        if (!seen.Add(name))
            return;
        var module = read(name);
        foreach (Match import in Import().Matches(module))
            Append(script, import.Groups["module"].Value, read, seen);
        var exports = string.Join(", ", Export().Matches(module).Select(export => export.Groups["name"].Value));
        var body = Export().Replace(Import().Replace(module, "const {${names}} = modules[\"${module}\"];\n"), "${kind}${name}");
        script.Append(CultureInfo.InvariantCulture, $"modules[\"{name}\"] = (() => {{\n{body}return {{ {exports} }};\n}})();\n");
    }

    [GeneratedRegex(@"^import \{(?<names>[^}]*)\} from ""\./(?<module>[^""]+)"";\r?\n", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Import();

    [GeneratedRegex(@"^export (?<kind>(async )?(function|const|class) )(?<name>\w+)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Export();
}
