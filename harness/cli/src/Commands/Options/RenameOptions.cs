using System.CommandLine;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Cli.Terminal;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>The options of <c>check</c> that map a history's own names to the model's.</summary>
internal sealed class RenameOptions
{
    private readonly Option<string[]> _operations = new("--rename")
    {
        Description =
            "Map an operation or micro-operation name to the model's, for example insert=add. May be repeated.",
        HelpName = "THEIRS=OURS",
    };

    private readonly Option<string[]> _fields = new("--rename-field")
    {
        Description = "Map a field name to the standard one, for example val=value. May be repeated.",
        HelpName = "THEIRS=OURS",
    };

    public IEnumerable<Option> All => [_operations, _fields];

    /// <exception cref="BadInputException">A mapping is malformed, ambiguous, or names no field.</exception>
    public Renames Read(ParseResult parsed)
    {
        var fields = ReadPairs(parsed, _fields);
        foreach (var (theirs, ours) in fields)
        {
            if (!Renames.FieldNames.Contains(ours) || Renames.FieldNames.Contains(theirs))
            {
                var known = string.Join(", ", Renames.FieldNames);
                throw new BadInputException($"{_fields.Name} {theirs}={ours} must map another name to one of {known}.");
            }
        }

        return new Renames { Operations = ReadPairs(parsed, _operations), Fields = fields };
    }

    private static Dictionary<string, string> ReadPairs(ParseResult parsed, Option<string[]> option)
    {
        var pairs = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in (parsed.GetValue(option) ?? []).SelectMany(list => list.Split(',')))
        {
            var names = Array.ConvertAll(pair.Split('='), name => name.Trim().TrimStart(':'));
            if (names is not [{ Length: > 0 } theirs, { Length: > 0 } ours])
                throw new BadInputException($"{option.Name} {pair} is not a pair of names: write THEIRS=OURS.");
            if (!pairs.TryAdd(theirs, ours))
                throw new BadInputException($"{option.Name} maps {theirs} twice: give it one name.");
        }

        return pairs;
    }
}
