using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The response-comparison options shared by <c>twins</c> and <c>campaign</c>.</summary>
internal sealed class TwinOptions
{
    private readonly Option<bool> _same = new("--same-answers")
    {
        Description = "With --against, a changed answer fails unless it is approved.",
    };

    private readonly ApprovalsOption _approved =
        new("With --against, the folder or file of intended changes, which approve writes.");

    public IEnumerable<Option> All => [_same, _approved];

    /// <exception cref="BadInputException">A file cannot be read, or there is no base for the same answers.</exception>
    public TwinRequest Read(
        ParseResult parsed, RequestFiles files, RunSubject node, RunSubject? against, Overrides setup)
    {
        if (parsed.GetValue(_same) && against is null)
            throw new BadInputException(
                $"{_same.Name} needs a base: add --against to twins, pull-request or nightly.");
        var inputs = files.Texts.Select((text, at) => (Name: $"twins-requests-{at + 1}.txt", Text: text)).ToList();
        var approved = against is null ? null : _approved.Read(parsed);
        if (approved is not null)
            inputs.Add(("twins-approved-changes.txt", string.Concat(approved.Lines.Select(line => $"{line}\n"))));

        return new TwinRequest(node, against, setup)
        {
            Tables = files.Twins.Tables,
            Added = files.Twins.Added,
            Approved = approved,
            Inputs = inputs,
            Duration = TimeSpan.FromSeconds(against is null ? 25 : 180),
            NeedsSameAnswers = parsed.GetValue(_same),
        };
    }
}
