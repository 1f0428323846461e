using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Verdicts;

internal sealed class DeclaredKindsTests
{
    private static IEnumerable<Mechanism> Mechanisms => KindCatalogue.All.Select(kind => kind.Mechanism)
        .OfType<Mechanism>().Concat(MechanismCatalogue.All).Append(MechanismCatalogue.NodeBehind).Distinct();

    /// <summary>Verdicts and known issues store these names, and the flags decide what can be excused.</summary>
    [Test]
    public void Kinds_keep_their_names_and_flags() => KindCatalogue.All.Select(kind => string.Join(' ', new[]
    {
        kind.Name,
        kind.Mechanism is { } mechanism && mechanism.Name != kind.Name ? $"=> {mechanism.Name}" : null,
        kind.Mechanism?.DependsOnPlace == true ? "(by place)" : null,
        kind.AffectsEveryCheck ? "(affects every check)" : null,
        kind.IsAboutSubject ? "(about its subject)" : null,
        kind.IsSidecarLag ? "(sidecar lag)" : null,
    }.OfType<string>())).AssertSnapshot();

    [Test]
    public void Failure_mode_descriptions_are_clauses_without_a_final_period() => Assert.That(
        Mechanisms.SelectMany(one => new[] { one.What, one.Expected }).OfType<string>(),
        Is.All.Match(@"^\S.*[^.\s]$"));

    [Test]
    public void Meanings_and_advice_are_whole_sentences() => Assert.That(
        KindCatalogue.All.SelectMany(kind => new[] { kind.Meaning, kind.Advice }).OfType<string>(),
        Is.All.Match(@"^[A-Z].*\.$"));
}
