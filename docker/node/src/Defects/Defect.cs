namespace Elastickv.Node.Defects;

/// <summary>
/// A mistake planted on purpose (<c>--defect</c>), to show that a test suite finds it. It replaces parts at the node's seams and leaves the rest sound. One file holds everything about
/// it, and a line in <see cref="DefectCatalogue"/> makes it known.
/// </summary>
/// <param name="name">As the command line spells it.</param>
/// <param name="id">The row of the specification's catalogue that it is an instance of (§14): D-nn or H-nn; U-nn for a
/// bug of the real elastickv.</param>
internal abstract class Defect(string name, string id) : Plantable(name)
{
    public string Id => id;

    /// <summary>One sentence: what the node does wrong.</summary>
    public abstract string Summary { get; }

    /// <summary>What must find it.</summary>
    public abstract Detector FoundBy { get; }
}
