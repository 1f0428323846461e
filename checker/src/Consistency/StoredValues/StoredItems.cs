using System.Globalization;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services.Dynamo;

namespace Elastickv.Jepsen.Checker.Consistency.StoredValues;

/// <summary>Reads DynamoDB items and tables as elastickv stores them (proto/dynamodb_internal.proto).</summary>
internal static class StoredItems
{
    /// <exception cref="InvalidDataException">The row has an unknown format.</exception>
    public static JsonObject ReadItem(byte[] row) => DynamoValues.Map(ReadMap(new StoredMessage(row, "\0DI\u0001"u8)));

    /// <summary>
    /// Decodes a table's generation, which changes when the table is recreated and so hides the old items.
    /// </summary>
    public static string ReadGeneration(byte[] table) =>
        new StoredMessage(table, "\0DS\u0001"u8).Integer(7).ToString(CultureInfo.InvariantCulture);

    private static JsonObject ReadMap(StoredMessage map) =>
        new(map.Messages(1).Select(one => KeyValuePair.Create(one.Text(1), (JsonNode?)ReadValue(new(one.Bytes(2))))));

    private static JsonObject ReadValue(StoredMessage value)
    {
        return value.Choice switch
        {
            1 => DynamoValues.Of("S", value.Text(1)),
            2 => DynamoValues.Of("N", value.Text(2)),
            3 => DynamoValues.Of("B", Convert.ToBase64String(value.Bytes(3))),
            4 => DynamoValues.Of("BOOL", value.Integer(4) != 0),
            5 => DynamoValues.Of("NULL", true),
            6 => DynamoValues.Set("SS", Content().Texts(1)),
            7 => DynamoValues.Set("NS", Content().Texts(1)),
            8 => DynamoValues.Set("BS", Content().All(1).Select(bytes => Convert.ToBase64String(bytes))),
            9 => DynamoValues.Of("L", new JsonArray([.. Content().Messages(1).Select(ReadValue)])),
            10 => DynamoValues.Of("M", ReadMap(Content())),
            _ => throw StoredMessage.Unknown(),
        };

        StoredMessage Content() => new(value.Bytes(value.Choice));
    }
}
