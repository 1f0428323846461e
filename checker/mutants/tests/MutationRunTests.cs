using Elastickv.Jepsen.Mutants.Planting;
using Elastickv.Jepsen.Mutants.Tests.Planting;
using Elastickv.Jepsen.Mutants.Tests.Specimens;
using Elastickv.Jepsen.Mutants.Trials;

namespace Elastickv.Jepsen.Mutants.Tests;

/// <summary>The whole way, with real workers: this assembly is both the mutated code and its tests.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
public sealed class MutationRunTests : IDisposable
{
    private static readonly string Assembly = typeof(Specimen).Assembly.Location;

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-mutants-").FullName;
    private readonly List<Mutant> _mutants;

    public MutationRunTests()
    {
        var report = ForgedReport.Of("x", Enumerable.Range(0, Specimen.Count).Select(number => ForgedReport.Mutant(number, 1, 1, 2, $"m{number}")));
        _mutants = StrykerReport.Mutants(report);
        Directory.CreateDirectory(At("reports"));
        File.WriteAllText(At("reports/mutation-report.json"), report.ToJsonString());
        File.WriteAllText(At("reports/mutation-report.html"), "<script>\n  app.report = {};\n</script>");
        File.Copy(Assembly, At(Path.GetFileName(Assembly)));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void Each_mutant_gets_its_own_status_unaffected_by_earlier_mutants()
    {
        File.WriteAllText(At("reasons.txt"), $"# One.cs\n\n{_mutants[Specimen.Harmless].Id} {_mutants[Specimen.HarmlessAtLoad].Id} {_mutants[Specimen.Wrong].Id} equivalent: it is the same number\n");

        var (code, told) = Run("--filter", nameof(SpecimenTests), "--area", "Disks");

        var outcomes = new Outcomes(At("out/outcomes.jsonl"));
        var fates = _mutants.ToLookup(mutant => outcomes.Of(mutant.Id)?.Fate, mutant => mutant.Number);
        Assert.That(fates[Fate.Killed], Is.EqualTo([Specimen.Wrong, Specimen.Recurring, Specimen.Fatal, Specimen.WrongAtLoad]), told);
        Assert.That(fates[Fate.Timeout], Is.EqualTo([Specimen.Endless]));
        Assert.That(fates[Fate.NoCoverage], Is.EqualTo([Specimen.Unreached]));
        Assert.That(fates[Fate.Survived], Is.EqualTo([Specimen.Harmless, Specimen.HarmlessAtLoad, Specimen.Spoiling, Specimen.AfterSpoiling]));
        Assert.That(code, Is.EqualTo(1));
        Assert.That(told, Does.Contain("| Disks | 10 | 10 | 5 | 50.0 % | 85 %, **missed** | 2 | 0 | 0 | 3 |").And.Contain(":1 not reached  x → m2").And.Not.Contain("x → m1"));
        Assert.That(told, Does.Contain($"{_mutants[Specimen.Wrong].Id} is listed as equivalent, but "));
        Assert.That(File.ReadAllText(At("out/survivors.txt")), Does.Contain("x → m1\n      equivalent: it is the same number"));
        Assert.That(File.ReadAllText(At("out/report.html")), Does.Contain("\"status\":\"Timeout\""));
    }

    [TestCase(true, 0)]
    [TestCase(false, 1)]
    public void Results_of_an_earlier_run_are_reused_only_on_request(bool survivorsOnly, int code)
    {
        Directory.CreateDirectory(At("out"));
        File.WriteAllText(At("out/outcomes.jsonl"), "{\"Id\":\"half writ");
        var earlier = new Outcomes(At("out/outcomes.jsonl"));
        _mutants.ForEach(mutant => earlier.Add(new Outcome(mutant.Id, Fate.Killed, "a test that is gone")));

        Assert.That(Run("--filter", nameof(SpecimenTests.It_is_sound), "--area", "Disks", $"--survivors={survivorsOnly}").Code, Is.EqualTo(code));
    }

    [TestCase("--area Disk", "checker/src/Disk has no mutant")]
    [TestCase("--area Disks --sample 0", "nothing would be tried")]
    [TestCase("--area Disks --sample many", "'many'")]
    [TestCase("--area Disks --filter (", "Invalid pattern")]
    [TestCase("--area Disks --filter ^Nobody", "has \"^Nobody\" in its name")]
    public void Invalid_arguments_give_a_single_line_error(string arguments, string expected)
    {
        var (code, told) = Run(arguments.Split(' '));

        Assert.That(code, Is.EqualTo(254));
        Assert.That(told.TrimEnd(), Does.Contain(expected).And.Not.Contain("\n"));
    }

    [Test]
    public void An_invalid_line_in_the_reasons_file_is_reported_with_its_number()
    {
        File.WriteAllText(At("reasons.txt"), "\n0123abcd boring: who cares\n");

        Assert.That(Run("--area", "Disks", "--filter", nameof(SpecimenTests)).Told, Does.Contain("reasons.txt:2 is not a valid reason"));
    }

    private (int Code, string Told) Run(params string[] more)
    {
        using var told = new StringWriter();
        string[] usual = ["--planted", _folder, "--tests", Assembly, "--reasons", _folder, "--output", At("out"), "--workers", "1", "--patience", "100"];
        return (CommandLine.Run([.. usual, .. more], told, told, CancellationToken.None), told.ToString());
    }

    private string At(string path) => Path.Combine(_folder, path);
}
