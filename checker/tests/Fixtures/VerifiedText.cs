using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Fixtures;

/// <summary>
/// The snapshots under Fixtures/explanations, which <c>make snapshots</c> writes. They are model-labelled: they show
/// that a text has changed, not that it is right.
/// </summary>
internal static class VerifiedText
{
    private static readonly Lock Files = new();
    private static readonly bool Writes = Environment.GetEnvironmentVariable("ELASTICKV_JEPSEN_SNAPSHOTS") == "write";

    public static void Is(string name, string text)
    {
        if (Writes)
            Rewrite(name, _ => text);
        else
            Compare(name, text, Read(name));
    }

    /// <summary>Compares one of several texts in a file, each after a line <c>== NAME</c>. Null expects none.</summary>
    public static void IsPart(string name, string part, string? text)
    {
        var section = text is null ? "" : $"== {part}\n{text}\n";
        if (Writes)
            Rewrite(name, all =>
                Find(all) is { } old ? all.Replace(old, section, StringComparison.Ordinal) : all + section);
        else
            Compare($"{name}.{part.Replace(':', ',')}", section, Find(Read(name)) ?? "");

        string? Find(string all) => all.Split("== ")
            .Where(other => other.StartsWith(part + "\n", StringComparison.Ordinal))
            .Select(found => "== " + found).FirstOrDefault();
    }

    /// <summary>Everything that a checker answers, for a text that is verified.</summary>
    public static StringBuilder Told(CheckResult result)
    {
        var text = new StringBuilder($"{result.Checker} {result.Verdict}\n").AppendJoin(", ", result.Looked.Select(looked => $"{looked.Key} {looked.Value}")).Append('\n');
        foreach (var finding in result.Findings)
            text.Append(CultureInfo.InvariantCulture, $"{finding.Kind} at {finding.Node ?? "no node"} of {finding.Key ?? "no key"} by {string.Join(' ', finding.Operations)}: {finding.Message}\n");
        return text;
    }

    private static string Read(string name)
    {
        using var stream = typeof(VerifiedText).Assembly.GetManifestResourceStream($"explanations/{name}.txt") ?? Stream.Null;
        using var text = new StreamReader(stream);
        return text.ReadToEnd();
    }

    /// <summary>A text that differs is left beside the tests as <c>NAME.received.txt</c>.</summary>
    private static void Compare(string name, string text, string expected)
    {
        if (!string.Equals(expected, text, StringComparison.Ordinal))
            File.WriteAllText(Path.Combine(TestContext.CurrentContext.WorkDirectory, $"{name}.received.txt"), text);
        Assert.That(text, NUnit.Framework.Is.EqualTo(expected), "if the change is intended, run make snapshots");
    }

    private static void Rewrite(string name, Func<string, string> edit)
    {
        var path = Path.Combine(AppContext.BaseDirectory, $"../../../Fixtures/explanations/{name}.txt");
        lock (Files)
        {
            var old = File.Exists(path) ? File.ReadAllText(path) : "";
            if (edit(old) is var text && text != old)
                File.WriteAllText(path, text);
        }
    }
}
