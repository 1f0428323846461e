namespace Elastickv.Jepsen.Harness.Doctor;

/// <summary>The result of one preflight check.</summary>
/// <param name="Remedy">The suggested fix; null if none is needed or possible.</param>
internal sealed record Examination(string Subject, Grade Grade, string Finding, string? Remedy = null);
