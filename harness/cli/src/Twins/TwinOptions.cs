using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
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
        Description = "With --against, any changed answer fails, and not only one that a model shows to be wrong.",
    };

    public IEnumerable<Option> All => [_requests, _same];

    /// <exception cref="BadInputException">A file cannot be read, or there is no base for the same answers.</exception>
    public TwinRequest Read(ParseResult parsed, RunSubject node, RunSubject? against, Overrides setup)
    {
        if (parsed.GetValue(_same) && against is null)
            throw new BadInputException($"{_same.Name} needs a base: use twins or pull-request with --against.");
        var reader = TableReader.ReadShipped();
        foreach (var path in parsed.GetValue(_requests) ?? [])
        {
            if (reader.Add(path, ReadFile(path)) == 0)
                throw new BadInputException($"--requests {path} has no rows: add some, as in docs/twins.md.");
        }

        return new TwinRequest(node, against, setup)
        {
            Tables = reader.Tables,
            Added = reader.Added,
            Duration = TimeSpan.FromSeconds(25),
            NeedsSameAnswers = parsed.GetValue(_same),
        };
    }

    private static string ReadFile(string path)
    {
        try
        {
            using var file = new StreamReader(path);
            var text = new char[MaxTableLength + 1];
            return file.ReadBlock(text) is <= MaxTableLength and var length
                ? new string(text, 0, length)
                : throw new BadInputException($"--requests {path} is larger than 1 MiB: split it.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BadInputException($"--requests {path} cannot be read: name a text file with rows.", failure);
        }
    }
}
