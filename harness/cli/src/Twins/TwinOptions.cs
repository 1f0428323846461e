using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Cli.Twins;

/// <summary>The options that <c>twins</c> and <c>campaign</c> share.</summary>
internal sealed class TwinOptions
{
    private const int MaxTableLength = 1 << 20;

    private readonly Option<string[]> _requests = new("--requests")
    {
        Description = "Adds the rows of this file to the request tables of the twins. Can be repeated.",
        HelpName = "FILE",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<bool> _same = new("--same-answers")
    {
        Description = "With --against, a changed answer fails unless it is approved.",
    };

    private readonly Option<string?> _approved = new("--approved-changes")
    {
        Description = "With --against, the intended changes of answers: the lines that a failed comparison prints.",
        HelpName = "FILE",
    };

    public IEnumerable<Option> All => [_requests, _same, _approved];

    /// <exception cref="BadInputException">A file cannot be read, or there is no base for the same answers.</exception>
    public TwinRequest Read(ParseResult parsed, RunSubject node, RunSubject? against, Overrides setup)
    {
        if (parsed.GetValue(_same) && against is null)
            throw new BadInputException(
                $"{_same.Name} needs a base: add --against to twins, pull-request or nightly.");
        var (reader, inputs) = (TableReader.ReadShipped(), new List<(string Name, string Text)>());
        foreach (var path in parsed.GetValue(_requests) ?? [])
        {
            inputs.Add(($"twins-requests-{inputs.Count + 1}.txt", ReadFile(_requests, path)));
            if (reader.Add(path, inputs[^1].Text) == 0)
                throw new BadInputException($"--requests {path} has no rows: add some, as in docs/request-tables.md.");
        }

        ApprovedChanges? approved = null;
        if (against is not null && parsed.GetValue(_approved) is { } file)
        {
            inputs.Add(("twins-approved-changes.txt", ReadFile(_approved, file)));
            approved = new ApprovedChanges(file, inputs[^1].Text);
        }

        return new TwinRequest(node, against, setup)
        {
            Tables = reader.Tables,
            Added = reader.Added,
            Approved = approved,
            Inputs = inputs,
            Duration = TimeSpan.FromSeconds(against is null ? 25 : 180),
            NeedsSameAnswers = parsed.GetValue(_same),
        };
    }

    private static string ReadFile(Option option, string path)
    {
        try
        {
            using var file = new StreamReader(path);
            var text = new char[MaxTableLength + 1];
            return file.ReadBlock(text) is <= MaxTableLength and var length
                ? new string(text, 0, length)
                : throw new BadInputException($"{option.Name} {path} is larger than 1 MiB: shorten it.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"{option.Name} {path} cannot be read: name a text file.", failure);
        }
    }
}
