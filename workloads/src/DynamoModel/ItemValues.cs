using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>Generates random attribute values in DynamoDB's JSON format.</summary>
/// <param name="canary">Makes a unique text.</param>
internal sealed class ItemValues(SeededRandom random, Func<string> canary)
{
    private static readonly ImmutableArray<string> Numbers = ["-1", "0.5", "1", "2", "10"];
    private static readonly ImmutableArray<string> Words = ["a", "b", "c"];
    private static readonly ImmutableArray<string> Binaries = ["AQ==", "Ag==", "AAH/"];

    public static ImmutableArray<string> Types { get; } = ["S", "N", "B", "BOOL", "NULL", "SS", "NS", "BS", "L", "M"];

    public static JsonObject Of(string type, JsonNode content) => new() { [type] = content };

    public static JsonObject Number(int number) => Of("N", number.ToString(CultureInfo.InvariantCulture));

    public JsonObject Canary() => Of("S", canary());

    public JsonObject Word() => Of("S", random.Pick(Words));

    public JsonObject Any() => Draw(random.Pick(Types));

    /// <summary>
    /// Generates a random value of a DynamoDB type. Numbers are non-zero, so that adding one always changes the item.
    /// </summary>
    public JsonObject Draw(string type) => type switch
    {
        "S" => random.NextBoolean() ? Canary() : Of(type, random.Pick(Words) + "é <&>"),
        "N" => Of(type, random.Pick(Numbers)),
        "B" => Of(type, random.Pick(Binaries)),
        "BOOL" => Of(type, random.NextBoolean()),
        "NULL" => Of(type, true),
        "SS" => Set(type, Words),
        "NS" => Set(type, Numbers),
        "BS" => Set(type, Binaries),
        "L" => Of(type, new JsonArray(Nested())),
        _ => Of(type, new JsonObject { [random.Pick(Words)] = Nested() }),
    };

    private JsonObject Nested() => random.Next(3) == 0 ? Any() : Canary();

    private JsonObject Set(string type, ImmutableArray<string> pool)
    {
        string[] members = [random.Pick(pool), random.Pick(pool)];
        return Of(
            type, new JsonArray([.. members.Distinct(StringComparer.Ordinal).Select(member => (JsonNode)member)]));
    }
}
