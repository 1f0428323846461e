namespace Elastickv.Jepsen.Checker.Verdicts;

/// <param name="Text">Newline-terminated text that lists the operations involved and what each proves.</param>
/// <param name="Svg">An optional diagram, as a complete SVG document.</param>
public sealed record Explanation(string Text, string? Svg = null);
