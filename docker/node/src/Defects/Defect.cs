namespace Elastickv.Node.Defects;

/// <summary>
/// A bug planted with <c>--defect</c> to show that the suite detects it. It replaces components through
/// <c>NodeSeams</c>, and is listed in <see cref="DefectCatalogue"/>.
/// </summary>
/// <param name="id">The row of the specification's catalogue that it is an instance of (§14): D-nn or H-nn; U-nn for a
/// bug of the real elastickv.</param>
internal abstract class Defect(string name, string id) : Plantable(name)
{
    public string Id => id;

    /// <summary>One sentence: what the node does wrong.</summary>
    public abstract string Summary { get; }

    /// <summary>The scenario and checker expected to detect the defect.</summary>
    public abstract Detector FoundBy { get; }
}
