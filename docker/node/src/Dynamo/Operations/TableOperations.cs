using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Node.Dynamo.Tables;
using Elastickv.Node.Dynamo.Values;
using Elastickv.Node.Redis.Data;

namespace Elastickv.Node.Dynamo.Operations;

/// <summary>
/// Implements CreateTable, DescribeTable, ListTables and DeleteTable. Changes take effect before the response.
/// </summary>
internal static class TableOperations
{
    private const int MostNames = 100;
    private const string Indexes = "GlobalSecondaryIndexes";

    public static Func<WriteView, JsonObject> Create(RequestBody body)
    {
        string name = body.Text("TableName");
        if (name.Length is < 3 or > 255 || !name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-' or '.'))
            throw DynamoException.Validation("TableName must be at least 3 characters long and at most 255 characters long, of a-z, A-Z, 0-9, '_', '-' and '.'");
        JsonObject description = new()
        {
            ["TableName"] = name,
            ["TableStatus"] = "ACTIVE",
            ["KeySchema"] = Pairs(body, "KeySchema", "KeyType", "HASH", "RANGE"),
            ["AttributeDefinitions"] = Pairs(body, "AttributeDefinitions", "AttributeType", "S", "N", "B"),
        };
        if (body.Node(Indexes) is not null)
            description[Indexes] = new JsonArray([.. body.Parts(Indexes).Select(ReadIndex)]);

        // This node does not limit throughput.
        _ = (body.Choice("BillingMode", "PROVISIONED", "PAY_PER_REQUEST"), body.Node("ProvisionedThroughput"));
        var table = new TableDefinition(description);
        string[] defined = [.. ((JsonArray)description["AttributeDefinitions"]!).Select(one => one!["AttributeName"]!.GetValue<string>())];
        if (((JsonArray)description["KeySchema"]!).Count != table.Keys.Count()
            || !table.Keys.Concat(table.IndexKeys).Order(StringComparer.Ordinal)
                .SequenceEqual(defined.Order(StringComparer.Ordinal)))
            throw DynamoException.Validation("One or more parameter values were invalid: KeySchema and AttributeDefinitions must name the same attributes");
        return view =>
        {
            if (TableRows.TryFind(view.Read, name) is not null)
                throw DynamoException.TableExists(name);
            description["CreationDateTime"] = view.NowMs / 1000;
            TableRows.Put(view, table);
            return new JsonObject { ["TableDescription"] = description.DeepClone() };
        };
    }

    public static Func<ReadView, JsonObject> Describe(RequestBody body)
    {
        string name = body.Text("TableName");
        return view => new JsonObject { ["Table"] = TableRows.Find(view, name).Description };
    }

    public static Func<ReadView, JsonObject> List(RequestBody body)
    {
        int limit = Math.Min(body.Count("Limit") ?? MostNames, MostNames);
        string start = body.TextOrNull("ExclusiveStartTableName") ?? "";
        return view =>
        {
            string[] names = [.. TableRows.Names(view).Where(name => string.CompareOrdinal(name, start) > 0).Take(limit + 1)];
            var answer = new JsonObject { ["TableNames"] = new JsonArray([.. names.Take(limit).Select(name => JsonValue.Create(name))]) };
            if (names.Length > limit)
                answer["LastEvaluatedTableName"] = names[limit - 1];
            return answer;
        };
    }

    public static Func<WriteView, JsonObject> Delete(RequestBody body)
    {
        string name = body.Text("TableName");
        return view =>
        {
            TableDefinition table = TableRows.Find(view.Read, name);
            TableRows.Remove(view, table);
            table.Description["TableStatus"] = "DELETING";
            return new JsonObject { ["TableDescription"] = table.Description };
        };
    }

    private static JsonObject ReadIndex(RequestBody index)
    {
        RequestBody given = index.Part("Projection") ?? throw DynamoException.Validation("an index needs a Projection");
        var projection = new JsonObject
        {
            ["ProjectionType"] = given.Choice("ProjectionType", "ALL", "KEYS_ONLY", "INCLUDE"),
        };
        if (given.Node("NonKeyAttributes")?.AsArray().Select(name => (JsonNode)name!.GetValue<string>()) is { } names)
            projection["NonKeyAttributes"] = new JsonArray([.. names]);
        return new JsonObject
        {
            ["IndexName"] = index.Text("IndexName"),
            ["IndexStatus"] = "ACTIVE",
            ["KeySchema"] = Pairs(index, "KeySchema", "KeyType", "HASH", "RANGE"),
            ["Projection"] = projection,
        };
    }

    private static JsonArray Pairs(RequestBody body, string list, string member, params string[] words)
    {
        var pairs = new JsonArray();
        foreach (RequestBody part in body.Parts(list))
        {
            string word = part.Text(member);
            if (!words.Contains(word))
                throw DynamoException.Validation(string.Create(CultureInfo.InvariantCulture, $"{member} {word} is none of {string.Join(", ", words)}"));
            pairs.Add((JsonNode)new JsonObject { ["AttributeName"] = part.Text("AttributeName"), [member] = word });
            part.RequireNothingElse();
        }

        return pairs;
    }
}
