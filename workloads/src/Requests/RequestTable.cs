using System.Text;
using System.Text.Unicode;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Workloads.Names;

namespace Elastickv.Jepsen.Workloads.Requests;

/// <summary>The requests of one protocol, and how its replies are compared. See docs/request-tables.md.</summary>
internal sealed class RequestTable
{
    public const string Redis = "redis", Dynamo = "dynamodb", Sqs = "sqs", S3 = "s3", Admin = "admin";

    /// <summary>A value that every table writes and reads back, to show that data was compared.</summary>
    public const string Marker = "needle";

    /// <summary>The name of the table variable that ranges over the node's optional flags.</summary>
    public const string Flag = "flag";

    public RequestTable(string protocol)
    {
        Protocol = protocol;
        Choices = new(StringComparer.Ordinal)
        {
            ["prefixes"] = Escape(EdgeCases.Prefixes),
            ["internal"] = Escape(EdgeCases.InternalPrefixes),
            ["name"] = Escape(EdgeCases.Names),
            ["value"] = Escape(EdgeCases.Values),
            ["base64"] = [.. EdgeCases.Values.Select(bytes => Convert.ToBase64String(bytes))],
            ["sized"] = [.. EdgeCases.Sizes.SelectMany(size => new[] { $"${{fill:{size}}}", $"${{noise:{size}}}" })],
        };
        if (protocol == Admin)
            Choices[Flag] = [.. NodeCommandLine.ListDispensableFlags()];
    }

    public static IReadOnlyList<string> Protocols { get; } = [Redis, Dynamo, Sqs, S3, Admin];

    public string Protocol { get; }

    /// <summary>Whether the <c>more/</c> and <c>nightly/</c> sections have been loaded.</summary>
    public bool HasExtendedSections { get; set; }

    public OrderedDictionary<string, RequestSection> Sections { get; } = new(StringComparer.Ordinal);

    /// <summary>The <see cref="RequestSection.States"/> that all sections have.</summary>
    public OrderedDictionary<string, List<Request>> States { get; } = new(StringComparer.Ordinal);

    public Dictionary<string, string[]> Choices { get; }

    /// <summary>
    /// The table's directives, such as <c>(sort, SMEMBERS)</c>. Each applies a keyword to a command, field or variable.
    /// </summary>
    public HashSet<(string Keyword, string Name)> Rules { get; } = [];

    public bool Has(string keyword, string name) => Rules.Contains((keyword, name));

    private string[] Escape(IEnumerable<byte[]> texts) => Protocol == Redis
        ? [.. texts.Select(RedisWords.Embed)]
        : [.. texts.Where(bytes => Utf8.IsValid(bytes)).Select(Encoding.UTF8.GetString).Select(ReplyJson.Escape)];
}
