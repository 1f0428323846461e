using System.Reflection;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Cli.Tests.Repository;

/// <summary>
/// One folder knows elastickv, so that a port changes only that folder. A sentence for people may mention a name. The
/// reference node and the Testcontainers package share no code with the checker, and are left out.
/// </summary>
internal sealed partial class UpstreamNamesTests
{
    private const string Folder = "checker/src/Formats/Upstream/";
    private const int Timeout = 10_000;

    private static readonly string[] Projects =
        ["checker/src", "harness/src", "harness/cli/src", "workloads/src", "nemesis/src"];

    private static readonly string[] Texts = [.. ListConstants(typeof(ErrorTexts)), .. ListConstants(typeof(LogLines))];

    /// <summary>Omits flags of one plain word, such as <c>address</c>, which the suite uses too.</summary>
    private static readonly string FlagNames = Join(Inventory.Shipped.Lines.Where(line => line.Topic == Topic.Flag)
        .SelectMany(line => line.Names).Concat(ListConstants(typeof(Flags)))
        .Where(flag => !flag.All(char.IsAsciiLetterLower)));

    private static readonly Regex Name = new(
        $@"(?<![\w-])-*({FlagNames})(?![\w-])|(^|/)({Join(ListConstants(typeof(DataPaths)))})(/|$)"
            + @"|ELASTICKV_(?!JEPSEN)[A-Z]|![a-z0-9]+\||_meta_|EKV[A-Z]|elastickv:[a-z]+-|\belastickv_(?!jepsen)",
        RegexOptions.ExplicitCapture,
        TimeSpan.FromMilliseconds(Timeout));

    [GeneratedRegex(
        """(?<compared>(Contains|StartsWith|EndsWith|IndexOf)\()?"(?<text>([^"\\]|\\.)*)" """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace,
        Timeout)]
    private static partial Regex Literal { get; }

    [GeneratedRegex(@"\{[^{}]*\}", RegexOptions.None, Timeout)]
    private static partial Regex Hole { get; }

    [GeneratedRegex(
        @"const byte \w*(Opcode|Reserved|Tag)\b|\b(plain|payload)(\[0\]| is \[)",
        RegexOptions.ExplicitCapture,
        Timeout)]
    private static partial Regex EntryTag { get; }

    [Test]
    public void Only_one_folder_spells_the_names_of_elastickv() => Assert.That(
        from project in Projects
        from line in ReadLines(project)
        where !line.Path.StartsWith(Folder, StringComparison.Ordinal) && SpellsName(line.Text)
        select $"{line.Path}: {line.Text}",
        Is.Empty,
        $"Name it in {Folder}");

    [Test]
    public void Only_formats_know_entry_tags() => Assert.That(
        from line in ReadLines("checker/src")
        where !line.Path.StartsWith("checker/src/Formats/", StringComparison.Ordinal) && EntryTag.IsMatch(line.Text)
        select $"{line.Path}: {line.Text}",
        Is.Empty,
        "Ask the inventory");

    [Test]
    public void That_folder_uses_only_bytes_and_json() => Assert.That(
        from line in ReadLines(Folder)
        where line.Text.StartsWith("using Elastickv.", StringComparison.Ordinal)
        select line.Text,
        Has.All.Match(@"\.Formats\.(Bytes|Json);$"));

    [TestCase("""arguments.Add($"--kekFile={path}");""", ExpectedResult = true)]
    [TestCase("""variables["ELASTICKV_NEW"] = "1";""", ExpectedResult = true)]
    [TestCase("""path.Contains("/fsm.db/")""", ExpectedResult = true)]
    [TestCase("""error.Contains("leadership lost")""", ExpectedResult = true)]
    [TestCase("""const string Reason = "no KEK source";""", ExpectedResult = true)]
    [TestCase("""key.StartsWith("!new|row|"u8)""", ExpectedResult = true)]
    [TestCase("""head.StartsWith("EKVPBBL3"u8)""", ExpectedResult = true)]
    [TestCase("""Say("pass the nodes' --kekFile, or their keys.json");""", ExpectedResult = false)]
    [TestCase("""Say($"{kekFile}-next", "ELASTICKV_JEPSEN_THOROUGH");""", ExpectedResult = false)]
    [TestCase("""// Such as "fsm.db".""", ExpectedResult = false)]
    public bool A_planted_name_is_found_but_not_a_sentence(string line) => SpellsName(line);

    private static bool SpellsName(string line) =>
        !line.StartsWith("//", StringComparison.Ordinal) && Literal.Matches(line).Any(literal =>
        {
            var text = Hole.Replace(literal.Groups["text"].Value, "");
            return Texts.Contains(text) || (!text.Contains(' ') && Name.IsMatch(text))
                || (literal.Groups["compared"].Success && text.Contains(' ') && ErrorTexts.Classify(text) is not null);
        });

    private static IEnumerable<(string Path, string Text)> ReadLines(string folder) =>
        from file in Directory.EnumerateFiles(Path.Combine(Checkout.Root, folder), "*.cs", SearchOption.AllDirectories)
        let path = Path.GetRelativePath(Checkout.Root, file).Replace('\\', '/')
        where !path.Split('/').Any(part => part is "bin" or "obj")
        from line in File.ReadLines(file)
        select (path, line.Trim());

    private static IEnumerable<string> ListConstants(Type type) =>
        type.GetFields(BindingFlags.Public | BindingFlags.Static).Select(one => one.GetValue(null)).OfType<string>();

    private static string Join(IEnumerable<string> names) => string.Join('|', names.Select(Regex.Escape));
}
