using System.Runtime.CompilerServices;
using Elastickv.Node.Defects;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Tests.Defects;

/// <summary>A node without <c>--defect</c> holds nothing that a defect could be reached by.</summary>
public sealed class SoundNodeTests
{
    private const string Namespace = "Elastickv.Node.Defects";

    /// <summary>The only file that knows of defects: it puts them in before anything is started.</summary>
    private static readonly string[] Planters = ["Hosting/NodeProgram.cs"];

    [Test]
    public void Without_a_defect_the_default_seams_are_used() => Assert.That(DefectCatalogue.Plant([]), Is.SameAs(NodeSeams.Correct));

    [Test]
    public void No_default_seam_is_implemented_by_a_defect()
    {
        var makers = Seam.All.Select(seam => seam.Get(NodeSeams.Correct)).OfType<Delegate>().ToList();

        Assert.That(makers, Has.Count.GreaterThan(10));
        Assert.That(makers.Select(maker => maker.Method.DeclaringType!.FullName), Has.None.StartsWith(Namespace));
    }

    [Test]
    public void Only_the_planting_code_references_the_defects_namespace()
    {
        var sources = Directory.EnumerateFiles(Source(), "*.cs", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Source(), path).Replace('\\', '/'))
            .Where(path => path.Split('/')[0] is not ("Defects" or "obj" or "bin")).ToList();

        Assert.That(sources, Has.Count.GreaterThan(100));
        Assert.That(sources.Where(path => File.ReadAllText(Path.Combine(Source(), path)).Contains(Namespace, StringComparison.Ordinal)), Is.EqualTo(Planters));
    }

    private static string Source([CallerFilePath] string thisFile = "") => Path.GetFullPath(Path.Combine(Path.GetDirectoryName(thisFile)!, "../../src"));
}
