using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Fixtures;

/// <summary>Texts that a person has read and found right, under Fixtures/explanations.</summary>
internal static class VerifiedText
{
    /// <summary>Compares a text with the verified one. Where they differ, the text is left beside the tests as <c>NAME.received.txt</c>, to be read.</summary>
    public static void Is(string name, string text)
    {
        var verified = Read(name);
        if (!string.Equals(verified, text, StringComparison.Ordinal))
            File.WriteAllText(Path.Combine(TestContext.CurrentContext.WorkDirectory, $"{name}.received.txt"), text);
        Assert.That(text, NUnit.Framework.Is.EqualTo(verified));
    }

    /// <summary>The same for one of several texts in a file, each behind a line <c>== NAME</c>.</summary>
    public static void IsPart(string name, string part, string text)
    {
        var verified = Read(name).Split("== ").FirstOrDefault(other => other.StartsWith(part + "\n", StringComparison.Ordinal))?[(part.Length + 1)..];
        if (!string.Equals(verified, text + "\n", StringComparison.Ordinal))
            File.WriteAllText(Path.Combine(TestContext.CurrentContext.WorkDirectory, $"{name}.{part.Replace(':', ',')}.received.txt"), $"== {part}\n{text}\n");
        Assert.That(text + "\n", NUnit.Framework.Is.EqualTo(verified));
    }

    /// <summary>Everything that a checker answers, for a text that is verified.</summary>
    public static StringBuilder Told(CheckResult result)
    {
        var text = new StringBuilder($"{result.Checker} {result.Verdict}\n").AppendJoin(", ", result.Looked.Select(looked => $"{looked.Key} {looked.Value}")).Append('\n');
        foreach (var finding in result.Findings)
            text.Append(CultureInfo.InvariantCulture, $"{finding.Kind} at {finding.Node ?? "no node"} of {finding.Key ?? "no key"} by {string.Join(' ', finding.Operations)}: {finding.Message}\n");
        return text;
    }

    public static string Read(string name)
    {
        using var stream = typeof(VerifiedText).Assembly.GetManifestResourceStream($"explanations/{name}.txt") ?? Stream.Null;
        using var text = new StreamReader(stream);
        return text.ReadToEnd();
    }
}
