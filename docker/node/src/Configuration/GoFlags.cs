using System.Text.RegularExpressions;

namespace Elastickv.Node.Configuration;

/// <summary>
/// Reads flags as Go's package flag does (spec §12.1): one or two dashes, <c>-f=v</c> or <c>-f v</c>, a boolean without a value is
/// true and takes one only with <c>=</c>, the last of several wins.
/// </summary>
public sealed partial class GoFlags
{
    private readonly Dictionary<string, Flag> _flags = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _given = new(StringComparer.Ordinal);
    private readonly List<KeyValuePair<string, string>> _all = [];

    public void AddString(string name, string defaultValue, string usage) => _flags.Add(name, new Flag(name, defaultValue, usage, false));

    public void AddBool(string name, string usage) => _flags.Add(name, new Flag(name, "false", usage, true));

    /// <summary>Whether parsing ends silently at the first argument that is no flag, as Go's does.</summary>
    internal bool IgnoresArguments { get; init; }

    /// <param name="type">Go's name of the type: bool, string, int, uint, float, duration or value.</param>
    internal void Add(string name, string type, string defaultValue, string usage) =>
        _flags.Add(name, new Flag(name, defaultValue, usage, type == "bool") { Type = type });

    internal bool Has(string name) => _flags.ContainsKey(name);

    internal string? UsageOf(string name) => _flags.GetValueOrDefault(name)?.Usage;

    public string String(string name) => _given.GetValueOrDefault(name, _flags[name].Default);

    /// <summary>Every value given for a flag that may be repeated, in order.</summary>
    public IReadOnlyList<string> All(string name) => [.. _all.Where(given => given.Key == name).Select(given => given.Value)];

    public bool Bool(string name) => ParseBool(name, String(name));

    /// <exception cref="UsageException">A flag is unknown or malformed, or there is an argument that is no flag.</exception>
    /// <exception cref="HelpException">Help is asked for.</exception>
    public void Parse(IReadOnlyList<string> arguments)
    {
        for (var i = 0; i < arguments.Count; i++)
        {
            if (IgnoresArguments && (arguments[i] is "-" or "--" || !arguments[i].StartsWith('-')))
                return;
            var (name, value) = SplitFlag(arguments[i]);
            if (!_flags.TryGetValue(name, out var flag))
                throw name is "h" or "help" ? new HelpException() : new UsageException($"flag provided but not defined: -{name}");
            if (value is null && !flag.IsBool)
                value = ++i < arguments.Count ? arguments[i] : throw new UsageException($"flag needs an argument: -{name}");
            value ??= "true";
            if (flag.IsBool)
                _ = ParseBool(name, value);
            else if (!Fits(flag.Type, value))
                throw new UsageException($"invalid value \"{value}\" for flag -{name}: parse error");
            _given[name] = value;
            _all.Add(KeyValuePair.Create(name, value));
        }
    }

    /// <summary>Prints each flag's default and description, in alphabetical order.</summary>
    public void WriteUsage(TextWriter writer, string program)
    {
        writer.WriteLine($"Usage of {program}:");
        foreach (var flag in _flags.Values.OrderBy(f => f.Name, StringComparer.Ordinal))
        {
            var fallback = flag switch
            {
                { Default: "" } or { Type: not "string", Default: "0" or "0s" } or { IsBool: true, Default: "false" } =>
                    "",
                { Type: "string" } => $" (default \"{flag.Default}\")",
                _ => $" (default {flag.Default})",
            };
            writer.WriteLine($"  -{flag.Name}{(flag.IsBool ? "" : " " + flag.Type)}\n    \t{flag.Usage}{fallback}");
        }
    }

    private static (string Name, string? Value) SplitFlag(string argument)
    {
        var body = argument.StartsWith("--", StringComparison.Ordinal) ? argument[2..] : argument.StartsWith('-') ? argument[1..] : null;
        if (body is null || argument == "-")
            throw new UsageException($"unexpected argument: {argument}");
        if (body.Length == 0 || body[0] is '-' or '=')
            throw new UsageException($"bad flag syntax: {argument}");
        var equals = body.IndexOf('=', StringComparison.Ordinal);
        return equals < 0 ? (body, null) : (body[..equals], body[(equals + 1)..]);
    }

    private static bool Fits(string type, string value) => type switch
    {
        "int" => Unsigned().IsMatch(value.StartsWith('-') || value.StartsWith('+') ? value[1..] : value),
        "uint" => Unsigned().IsMatch(value),
        "duration" => Duration().IsMatch(value),
        _ => true,
    };

    [GeneratedRegex("^([0-9]+|0[xX][0-9a-fA-F]+|0[oO][0-7]+|0[bB][01]+)$", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Unsigned();

    [GeneratedRegex(@"^[-+]?(0|(([0-9]+(\.[0-9]*)?|\.[0-9]+)(ns|us|µs|ms|s|m|h))+)$", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Duration();

    private static bool ParseBool(string name, string value) => value switch
    {
        "1" or "t" or "T" or "true" or "TRUE" or "True" => true,
        "0" or "f" or "F" or "false" or "FALSE" or "False" => false,
        _ => throw new UsageException($"invalid boolean value \"{value}\" for -{name}: parse error"),
    };

    private sealed record Flag(string Name, string Default, string Usage, bool IsBool)
    {
        public string Type { get; init; } = "string";
    }
}
