using System.CommandLine;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Pruning;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Commands.Options;

internal sealed partial class PruneOptions
{
    private readonly Option<string?> _olderThan = new("--older-than")
    {
        Description = "Removes runs that began longer ago than this: a number with s, m, h, d or w, for example 14d.",
    };

    private readonly Option<int?> _keep = new("--keep") { Description = "Removes all but this many of the newest runs." };

    private readonly Option<string?> _maxSize = new("--max-size")
    {
        Description = "Removes the oldest runs until the rest fit this size: a number with K, M, G or T (powers of 1000), for example 5G.",
    };

    private readonly Option<bool> _includeInvalid = new("--include-invalid")
    {
        Description = "Also removes invalid runs, and runs that were cut off before their verdict.",
    };

    private readonly Option<bool> _dryRun = new("--dry-run") { Description = "Lists what would be removed, and removes nothing." };
    private readonly Option<string> _store =
        new("--store") { Description = "Folder of all runs.", DefaultValueFactory = _ => StoreLocation.Default };

    public IEnumerable<Option> All => [_olderThan, _keep, _maxSize, _includeInvalid, _dryRun, _store];

    /// <exception cref="BadInputException">There is no such folder.</exception>
    public string ReadStore(ParseResult parsed) => parsed.GetRequiredValue(_store) is var store && Directory.Exists(store)
        ? store
        : throw new BadInputException($"The store {store} does not exist: name it with --store.");

    /// <exception cref="BadInputException">There is no limit, or one cannot be read.</exception>
    public PrunePolicy Read(ParseResult parsed)
    {
        var policy = new PrunePolicy
        {
            OlderThan = parsed.GetValue(_olderThan) is { } age ? ParseAge(age) : null,
            Keep = parsed.GetValue(_keep),
            MaxBytes = parsed.GetValue(_maxSize) is { } size ? ParseSize(size) : null,
            IncludesInvalid = parsed.GetValue(_includeInvalid),
            IsDryRun = parsed.GetValue(_dryRun),
        };
        if (policy.Keep < 0)
            throw new BadInputException($"--keep {policy.Keep} is negative: give 0 or more.");
        if (policy is { OlderThan: null, Keep: null, MaxBytes: null })
            throw new BadInputException("prune needs a limit: give --older-than 14d, --keep 20 or --max-size 5G.");
        return policy;
    }

    private static TimeSpan ParseAge(string text) => Split(text) switch
    {
        (var number, "s") => TimeSpan.FromSeconds(number),
        (var number, "m") => TimeSpan.FromMinutes(number),
        (var number, "h") => TimeSpan.FromHours(number),
        (var number, "d") => TimeSpan.FromDays(number),
        (var number, "w") => TimeSpan.FromDays(7 * number),
        _ => throw new BadInputException($"--older-than {text} is not an age: write a number with s, m, h, d or w, for example 14d."),
    };

    private static long ParseSize(string text) => Split(text.ToUpperInvariant()) switch
    {
        (var number, "K" or "KB") => (long)(number * 1e3),
        (var number, "M" or "MB") => (long)(number * 1e6),
        (var number, "G" or "GB") => (long)(number * 1e9),
        (var number, "T" or "TB") => (long)(number * 1e12),
        _ => throw new BadInputException($"--max-size {text} is not a size: write a number with K, M, G or T, for example 5G."),
    };

    private static (double Number, string Unit) Split(string text) => Quantity().Match(text) is { Success: true } match
        ? (double.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture), match.Groups["unit"].Value)
        : (0, "");

    [GeneratedRegex(@"^(?<number>[0-9]{1,6}(\.[0-9]+)?)(?<unit>[A-Za-z]+)\z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Quantity();
}
