using System.CommandLine;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tools.Checks;
using Elastickv.Jepsen.Harness.Plans;

namespace Elastickv.Jepsen.Cli.Commands.Options;

/// <summary>Defines the options of <c>check</c> and parses them into a <see cref="CheckOrder"/>.</summary>
internal sealed class CheckOptions
{
    private readonly Option<string?> _model = new("--model")
    {
        Description = "The model to check the history against; see the list below.",
    };
    private readonly Option<string?> _assembly = new("--model-assembly")
    {
        Description = "A .NET assembly that contains your own model.",
    };
    private readonly Option<string?> _consistency = new("--consistency")
    {
        Description = "The consistency model to check. [default: the model's strongest]",
    };
    private readonly LimitOptions _limits = new(defaultSeconds: 60, defaultMegabytes: 4096);
    private readonly RenameOptions _renames = new();
    private readonly Option<string> _format = new("--format") { Description = $"{string.Join(", ", FormatNames.Formats.Keys)}.", DefaultValueFactory = _ => "auto" };
    private readonly Option<string?> _svg = new("--svg")
    {
        Description = "If the history is invalid, write a diagram of the violation to this SVG file.",
    };

    private readonly Option<bool> _all = new("--all")
    {
        Description = "Check every key instead of stopping at the first invalid one.",
    };
    private readonly Option<bool> _lineOrder = new("--line-order")
    {
        Description = "Take the lines as the order of events, as when the times come from several clocks.",
    };
    private readonly Option<bool> _timeOrder = new("--time-order")
    {
        Description = "Sort the lines by time or index. Without this or --line-order, both orders must give one verdict.",
    };
    private readonly Option<string> _independent = new("--independent")
    {
        Description = "Whether values are [key value] pairs, as jepsen.independent writes them: auto, yes or no.",
        DefaultValueFactory = _ => "auto",
    };
    private readonly Option<string?> _initial = new("--initial")
    {
        Description = "Initial value of each register, counter or bank account, for example 0. [default: see below]"
    };
    private readonly Option<bool> _json = new("--json")
    {
        Description = "Print the full result as JSON, one line per file.",
    };

    private readonly TransactionFlags _transactions = new();

    public Argument<string[]> Files { get; } = new("file")
    {
        Description = "History files, optionally gzip-compressed.",
        Arity = ArgumentArity.OneOrMore,
    };

    public IEnumerable<Option> All =>
    [
        _model, _assembly, _consistency, _limits.Timeout, _limits.Memory, _format, _independent, _initial, .. _renames.All,
        _lineOrder, _timeOrder, _all, _json, _svg, .. _transactions.All,
    ];

    /// <exception cref="BadInputException">An option has a value that cannot be used.</exception>
    public CheckOrder Read(ParseResult parsed)
    {
        var model = ReadModel(parsed.GetValue(_model), parsed.GetValue(_assembly));
        return new CheckOrder
        {
            Files = ReadFiles(parsed),
            Model = model,
            Request = new CheckRequest
            {
                Consistency = ReadConsistency(model, parsed.GetValue(_consistency)),
                Transactions = _transactions.Read(parsed, model, hasConsistency: parsed.GetValue(_consistency) is not null),
                All = parsed.GetValue(_all),
                Initial = ReadInitial(model, parsed.GetValue(_initial)),
            },
            Independence = ReadIndependence(parsed.GetRequiredValue(_independent)),
            TrustsLineOrder = parsed.GetValue(_lineOrder),
            TrustsTimeOrder = parsed.GetValue(_timeOrder) && parsed.GetValue(_lineOrder)
                ? throw new BadInputException("--time-order contradicts --line-order: give only one of them.")
                : parsed.GetValue(_timeOrder),
            IsJson = parsed.GetValue(_json),
            Limits = new SearchLimits(_limits.ReadTimeout(parsed)!.Value, _limits.ReadMemory(parsed)!.Value),
            Renames = _renames.Read(parsed),
            Format = ReadFormat(parsed.GetRequiredValue(_format)),
            Svg = parsed.GetValue(_svg),
        };
    }

    private string[] ReadFiles(ParseResult parsed)
    {
        var files = parsed.GetRequiredValue(Files);
        return files.Length == 1 || parsed.GetValue(_svg) is null
            ? files
            : throw new BadInputException("--svg draws a single history: pass one file.");
    }

    private static Independence ReadIndependence(string name) => name switch
    {
        "auto" => Independence.Auto,
        "yes" => Independence.Yes,
        "no" => Independence.No,
        _ => throw new BadInputException($"--independent {name} is unknown: use auto, yes or no."),
    };

    private static OperationValue ReadInitial(IHistoryModel model, string? text)
    {
        if (text is null)
            return OperationValue.Nil;
        if (!model.HasInitial)
            throw new BadInputException($"--initial does not apply to {model.Name}: leave it out.");
        try
        {
            var initial = OperationValue.Parse(text);
            return model.AcceptsInitial(initial)
                ? initial
                : throw new BadInputException($"--initial {text} is invalid for {model.Name}: use an integer.");
        }
        catch (FormatException e)
        {
            throw new BadInputException(
                $"--initial {text} cannot be parsed: {e.Message}; use a number, a string or a keyword.", e);
        }
    }

    private static IHistoryModel ReadModel(string? name, string? assembly)
    {
        var models = assembly is null ? HistoryModelCatalogue.All : ReadAssembly(assembly);
        var names = string.Join(", ", models.Select(model => model.Name));
        if (name is null)
            return assembly is not null && models.Count == 1 ? models[0] : throw new BadInputException($"--model is missing: use {names}.");
        return models.FirstOrDefault(model => string.Equals(model.Name, name, StringComparison.Ordinal))
            ?? throw new BadInputException($"--model {name} is unknown: "
                + (NameHint.Suggest(name, models.Select(model => model.Name)) ?? $"use {names}."));
    }

    private static IReadOnlyList<IHistoryModel> ReadAssembly(string path)
    {
        try
        {
            return ModelAssembly.Load(path);
        }
        catch (MalformedInputException e)
        {
            throw new BadInputException($"--model-assembly {e.Message}.", e);
        }
    }

    private static string? ReadConsistency(IHistoryModel model, string? name)
    {
        if (name is null || model.Consistencies.Contains(name, StringComparer.Ordinal))
            return name;
        throw new BadInputException(model.Consistencies.Count == 0
            ? $"--consistency does not apply to {model.Name}: leave it out."
            : $"--consistency {name} is unknown to {model.Name}: use {string.Join(", ", model.Consistencies)}.");
    }

    private static HistoryFormat ReadFormat(string name) => FormatNames.Formats.TryGetValue(name, out var format)
        ? format
        : throw new BadInputException($"--format {name} is unknown: use {string.Join(", ", FormatNames.Formats.Keys)}.");
}
