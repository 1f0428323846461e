using System.Collections.Immutable;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>The DynamoDB requests that can conflict.</summary>
internal static class DynamoCollisions
{
    private const string Shared = $"\"TableName\":\"{DynamoApi.Table}\"", Own = "\"TableName\":\"jepsen-$group\"";
    private const string One = """ "pk":{"S":"$key"},"sk":{"N":"1"} """, Ten = """ "pk":{"S":"$key"},"sk":{"N":"10"} """;
    private const string Other = """ "pk":{"S":"$other"},"sk":{"N":"1"} """;
    private const string Value = """ "v":{"S":"$value"} """;
    private const string Absent = """ "ConditionExpression":"attribute_not_exists(pk)" """;
    private const string Add = """ "UpdateExpression":"ADD n :a","ExpressionAttributeValues":{":a":{"N":"1"}} """;

    private const string CreateTable = $$"""
        CreateTable { {{Own}},"BillingMode":"PAY_PER_REQUEST",
          "KeySchema":[{"AttributeName":"pk","KeyType":"HASH"},{"AttributeName":"sk","KeyType":"RANGE"}],
          "AttributeDefinitions":[{"AttributeName":"pk","AttributeType":"S"},{"AttributeName":"sk","AttributeType":"N"}] }
        """;

    private static readonly ImmutableArray<CollisionRow> OnItem =
    [
        $$"""PutItem { {{Shared}},"Item":{ {{One}},{{Value}} },"ReturnValues":"ALL_OLD" }""",
        $$"""PutItem { {{Shared}},"Item":{ {{One}},{{Value}} },{{Absent}} }""",
        $$"""UpdateItem { {{Shared}},"Key":{ {{One}} },{{Add}},"ReturnValues":"ALL_NEW" }""",
        $$"""UpdateItem { {{Shared}},"Key":{ {{One}} },{{Add}},"ConditionExpression":"attribute_exists(pk)" }""",
        $$"""DeleteItem { {{Shared}},"Key":{ {{One}} },"ReturnValues":"ALL_OLD" }""",
        $$"""
        TransactWriteItems { "TransactItems":[ { "Update":{ {{Shared}},"Key":{ {{One}} },{{Add}} } },
          { "Put":{ {{Shared}},"Item":{ {{Ten}},{{Value}} } } } ] }
        """,
        $$"""
        BatchWriteItem { "RequestItems":{ "{{DynamoApi.Table}}":[ { "PutRequest":{ "Item":{ {{One}},{{Value}} } } },
          { "DeleteRequest":{ "Key":{ {{Ten}} } } } ] } }
        """,
        CollisionRow.Passive($$"""
        TransactGetItems { "TransactItems":[ { "Get":{ {{Shared}},"Key":{ {{One}} } } },
          { "Get":{ {{Shared}},"Key":{ {{Ten}} } } } ] }
        """),
    ];

    private static readonly ImmutableArray<CollisionRow> OnTable =
    [
        CreateTable,
        $$"""DeleteTable { {{Own}} }""",
        $$"""PutItem { {{Own}},"Item":{ {{One}},{{Value}} } }""",
    ];

    public static CollisionTable Table { get; } = new(
    [
        new("no-item", [], OnItem, [Query(Shared)]),
        new("item", [$$"""UpdateItem { {{Shared}},"Key":{ {{One}} },{{Add}} }"""], OnItem, [Query(Shared)]),
        new("crossed-items", [],
        [
            new($$"""
            TransactWriteItems { "TransactItems":[ { "ConditionCheck":{ {{Shared}},"Key":{ {{Other}} },{{Absent}} } },
              { "Put":{ {{Shared}},"Item":{ {{One}},{{Value}} } } } ] }
            """, Query(Shared)),
        ],
        []) { IsCrossed = true },
        new($"{CollisionSubject.Lifecycle}-table", [CreateTable], OnTable, [CreateTable, Query(Own)]),
        new($"{CollisionSubject.Lifecycle}-no-table", [], OnTable, [CreateTable, Query(Own)]),
    ],
    ServiceCollisions.Create);

    private static string Query(string table) => $$"""
        Query { {{table}},"KeyConditionExpression":"pk = :a","ExpressionAttributeValues":{":a":{"S":"$key"} },
          "ConsistentRead":true }
        """;
}
