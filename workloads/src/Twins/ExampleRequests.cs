using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Workloads.Twins;

/// <summary>Keeps an example's requests in an approval's line, so that every comparison can send them again.</summary>
internal static class ExampleRequests
{
    private const int MaxLength = 20_000;

    private static readonly JsonSerializerOptions Json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        RespectRequiredConstructorParameters = true,
        RespectNullableAnnotations = true,
    };

    /// <summary>Returns null for optional settings, which need clusters of their own.</summary>
    public static string? Format(RequestSequence sequence)
    {
        if (sequence.Route.Setting is not null)
            return null;
        var rows = sequence.Requests.Select(one => new Row(
            one.Port == (1, 1) ? one.Operation : $"{one.Operation}:n{one.Port.Node}:{one.Port.Group}",
            one.Arguments,
            one.Varies,
            one.MayFail,
            one.HalfCloses,
            one.Connection,
            one.Inside,
            one.Batch));

        // A line's runs of spaces are squeezed, and a hash begins its comment.
        var text = JsonSerializer.Serialize(new Example(sequence.Route.Name, [.. rows], sequence.Route.Ranges), Json)
            .Replace("  ", @" \u0020", StringComparison.Ordinal).Replace(" #", @" \u0023", StringComparison.Ordinal);
        return text.Length <= MaxLength ? text : null;
    }

    /// <summary>Returns null if the line has no requests for these tables, or if they are damaged.</summary>
    public static RequestSequence? Parse(ApprovalLine line, IEnumerable<RequestTable> tables)
    {
        if (line.Requests is null || tables.FirstOrDefault(one => one.Protocol == line.Protocol) is not { } table)
            return null;
        try
        {
            var example = JsonSerializer.Deserialize<Example>(line.Requests, Json)!;
            if (example.Rows.IsDefaultOrEmpty || example.Rows.Any(row => row is null))
                return null;
            var requests = example.Rows.Select(row => new Request(row.Send, row.With)
            {
                Varies = row.Varies,
                MayFail = row.MayFail,
                HalfCloses = row.HalfCloses,
                Connection = row.Connection,
                Inside = row.Inside,
                Batch = row.Batch,
            });
            if (table.Protocol == RequestTable.Admin)
            {
                requests = requests.Select(row =>
                    row.IsSleep ? row : AdminRow.Parse(table, row, Placeholders.FillSample(row).Arguments));
                _ = requests.Aggregate(default(Life), AdminRow.Continue);
            }

            return new(table, [.. requests]) { Route = Route.Parse(example.Route) with { Ranges = example.Ranges } };
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            return null;
        }
    }

    private sealed record Example(string Route, ImmutableArray<Row> Rows, string? Ranges = null);

    private sealed record Row(
        string Send,
        string With,
        bool Varies = false,
        bool MayFail = false,
        bool HalfCloses = false,
        int Connection = 0,
        string? Inside = null,
        int Batch = 0);
}
