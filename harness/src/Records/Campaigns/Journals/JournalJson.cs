using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>Says how plans, verdicts and known issues appear in a journal, and in the files made from it.</summary>
internal static class JournalJson
{
    /// <param name="faults">The fault catalogue, which only reading needs.</param>
    public static JsonSerializerOptions Create(ImmutableArray<Fault> faults)
    {
        // A run's plan is in the campaign's plan, and at the run's start and end.
        var plans = new Dictionary<string, Plan>(StringComparer.Ordinal);
        return new()
        {
            PropertyNamingPolicy = JsonNamingPolicy.KebabCaseLower,
            RespectNullableAnnotations = true,
            RespectRequiredConstructorParameters = true,
            Converters =
            {
                new JsonStringEnumConverter(JsonNamingPolicy.KebabCaseLower),
                new Mapping<Campaign, StoredPlan>(StoredPlan.Of, stored => stored.Restore()),
                new Mapping<KnownIssue, StoredIssue>(StoredIssue.Of, stored => stored.Restore()),
                new Mapping<CampaignRun, StoredPlan.Run>(run => StoredPlan.Run.Of(run), stored => stored.Restore()),
                new Embedded<Plan>((json, plan) => JsonElement.Parse(PlanFile.Bytes(plan)).WriteTo(json), ReadPlan),
                new Embedded<RunVerdict>(VerdictFile.Write, VerdictParser.Parse),
            },
        };

        Plan ReadPlan(JsonElement element) => element.GetRawText() is var text && plans.TryGetValue(text, out var plan)
            ? plan
            : plans[text] = PlanFile.Parse(Encoding.UTF8.GetBytes(text), "a plan", faults);
    }

    private sealed class Mapping<T, TStored>(Func<T, TStored> store, Func<TStored, T> restore) : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            restore(JsonSerializer.Deserialize<TStored>(ref reader, options)!);

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            JsonSerializer.Serialize(writer, store(value), options);
    }

    private sealed class Embedded<T>(Action<Utf8JsonWriter, T> write, Func<JsonElement, T> parse) : JsonConverter<T>
    {
        public override T Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            parse(JsonElement.ParseValue(ref reader));

        public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
            write(writer, value);
    }
}
