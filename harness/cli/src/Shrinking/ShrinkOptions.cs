using System.Collections.Immutable;
using System.CommandLine;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Campaigns;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Shrinking;

/// <summary>The options of <c>shrink</c>, and how they become an order.</summary>
/// <param name="faults">Everything that can go wrong.</param>
internal sealed class ShrinkOptions(ImmutableArray<Fault> faults)
{
    private readonly Argument<string> _directory = new("directory") { Description = "Folder of an invalid run, for example store/latest." };
    private readonly Option<string> _budget = new("--budget") { Description = "How long it may take.", DefaultValueFactory = _ => "20m" };
    private readonly Option<string?> _cause = new("--cause")
    {
        Description = "The signature or mechanism that smaller plans must show, as verdict.json has it. [default: that of the first cause]"
    };
    private readonly SubjectOptions _subject = new();

    public Argument<string> Argument => _directory;

    public IEnumerable<Option> All => [_budget, _cause, .. _subject.All];

    /// <exception cref="BadInputException">There is nothing to shrink, or an option has a value that cannot be used.</exception>
    public async Task<ShrinkOrder> ReadAsync(ParseResult parsed, CancellationToken stop)
    {
        var directory = parsed.GetRequiredValue(_directory);
        var folder = new RunFolder(Path.GetFullPath(directory));
        folder = folder with { Root = Directory.ResolveLinkTarget(folder.Root, returnFinalTarget: true)?.FullName ?? folder.Root };
        if (!File.Exists(folder.Plan) || !File.Exists(folder.Verdict))
            throw new BadInputException($"{directory} holds no judged run: name the folder of one, or judge it first with {Executable.Name} judge {directory}.");
        var plan = PlanFile.Read(folder.Plan, faults);
        var cause = Find(folder, directory, parsed.GetValue(_cause));
        var budget = Budget.Parse(parsed.GetRequiredValue(_budget));
        return await _subject.ReadAsync(parsed, folder.ReadSubject(), stop) is [var subject]
            ? new ShrinkOrder(folder, plan, cause, subject, budget)
            : throw new BadInputException("a plan is shrunk with one driver: name only one.");
    }

    private static Cause Find(RunFolder folder, string directory, string? mechanism)
    {
        using var stream = File.OpenRead(folder.Verdict);
        var verdict = VerdictFile.Read(stream, folder.Verdict);
        if (verdict.Verdict != Verdict.Invalid || verdict.Causes.IsEmpty)
            throw new BadInputException($"{directory} is {VerdictName.Of(verdict.Verdict)} and shows no cause that could be looked for: name an invalid run.");
        return mechanism is null
            ? verdict.Causes[0]
            : verdict.Causes.FirstOrDefault(cause => cause.Signature == mechanism || cause.Mechanism == mechanism)
                ?? throw new BadInputException($"--cause {mechanism}: the run shows only {string.Join(", ", verdict.Causes.Select(cause => cause.Mechanism).Distinct(StringComparer.Ordinal))}.");
    }
}
