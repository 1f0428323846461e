namespace Elastickv.Node.Defects;

/// <summary>The scenario and checker expected to detect a defect.</summary>
/// <param name="Scenario">The scenario that shows it fastest.</param>
internal sealed record Detector(string Scenario, string Checker);
