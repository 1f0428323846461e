using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>Reports mistakes in the steps and expectations of a life that a user wrote.</summary>
internal static class LifeSyntax
{
    /// <summary>The expectation that a step's call is refused and does no harm, and the field that says so.</summary>
    public const string Refused = "refused", RefusedPattern = """{"valid":true,"refused":true}""";

    private const int MaxQuoted = 60;

    public static string Quote(string text) => $"'{TextLayout.Clip(text, MaxQuoted)}'";

    /// <summary>Suggests the nearest step, or lists the words that can follow the name's correct beginning.</summary>
    public static string DescribeUnknownStep(string name, IReadOnlyList<string> steps)
    {
        var words = name.Split(' ');
        var known = steps.Select(step => step.Split(' ')).ToLookup(step => step.AsSpan().CommonPrefixLength(words));
        var correct = known.Max(group => group.Key);
        var start = string.Join(' ', words.Take(correct));
        var next = string.Join(
            ", ", known[correct].SelectMany(step => step.Skip(correct).Take(1)).Distinct(StringComparer.Ordinal));
        var remedy = NameHint.Suggest(name, steps) ?? (start, next) switch
        {
            ("", _) => $"begin it with one of {next} (see docs/lives.md)",
            (_, "") => $"write only {start}",
            _ => $"after {start}, write one of {next}",
        };
        return $"{Quote(name)} is not a step of a life: {remedy}";
    }

    /// <summary>
    /// Checks the names in a step's expected outcome. A misspelt name is absent from every outcome, so a test that
    /// expects its absence would always pass.
    /// </summary>
    /// <param name="otherFields">The fields that the reply to any request may have.</param>
    /// <exception cref="FormatException">The expectation names something that no outcome has.</exception>
    public static void CheckExpectation(JsonObject expected, params string[] otherFields)
    {
        CheckNames(expected, "a field of a step's outcome", ["valid", Refused, .. LifeOutcome.Fields, .. otherFields]);
        if (expected.TryGetPropertyValue("valid", out var valid)
            && valid?.GetValueKind() is not (JsonValueKind.True or JsonValueKind.False))
            throw new FormatException("valid is not a boolean: write true or false, without quotes");
        if (!expected.TryGetPropertyValue(LifeOutcome.Violations, out var violations))
            return;

        // An empty object matches every set of violations.
        if (violations is not JsonObject named || (named.Count == 0 && valid is null))
            throw new FormatException("""no violation is named: use {"violations":{"NAME":null}} or {"valid":true}""");
        CheckNames(named, "a violation", [.. LifeViolations.All.Select(one => one.Kind)]);
    }

    private static void CheckNames(JsonObject fields, string meaning, string[] known)
    {
        if (fields.Select(field => field.Key).Except(known, StringComparer.Ordinal).FirstOrDefault() is not { } name)
            return;
        var remedy = NameHint.Suggest(name, known) ?? $"use one of {string.Join(", ", known)}";
        throw new FormatException($"{Quote(name)} is not {meaning}: {remedy}");
    }
}
