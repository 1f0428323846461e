using System.Text.Json.Nodes;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>
/// Generates random DynamoDB expressions in the forms that elastickv implements. Attribute <c>n</c> is a number,
/// <c>s</c> a string, <c>l</c> a list, <c>t</c> a string set, and <c>v</c> any type.
/// </summary>
/// <param name="request">The request, which gets the values of the placeholders.</param>
internal sealed class ItemExpressions(SeededRandom random, ItemValues values, JsonObject request)
{
    private static readonly string[] Comparators = ["=", "<", "<=", ">", ">=", "<>"];
    private static readonly string[] Attributes = ["n", "s", "l", "t", "v"];

    /// <summary>An update that changes every attribute that it names.</summary>
    public string ChangingUpdate() => $"ADD n {Number()} SET s = {Bind(values.Canary())}";

    public string Update() => random.Next(10) switch
    {
        0 => $"SET v = {Bind(values.Any())}",
        1 => $"SET s = {Bind(values.Draw("S"))}",
        2 => $"SET n = n {(random.NextBoolean() ? '+' : '-')} {Number()}",
        3 => $"SET l = list_append(if_not_exists(l, {Bind(ItemValues.Of("L", new JsonArray()))}), {List()})",
        4 => $"SET l = list_append({List()}, l)",
        5 => $"ADD t {Bind(values.Draw("SS"))}",
        6 => $"DELETE t {Bind(values.Draw("SS"))}",
        7 => $"REMOVE {random.Pick(Attributes)}",
        _ => $"ADD n {Number()}",
    };

    /// <param name="hasEdgeCases">Whether it may compare an attribute that is missing.</param>
    public string Condition(bool hasEdgeCases) => random.Next(hasEdgeCases ? 16 : 10) switch
    {
        0 => "attribute_exists(pk)",
        1 => "attribute_not_exists(pk)",
        2 => Guard("n", $"n BETWEEN {Bind(ItemValues.Number(0))} AND {Bind(ItemValues.Number(2))}"),
        3 => Guard("n", $"n IN ({Number()}, {Number()})"),
        4 => Guard("s", $"begins_with(s, {Bind(values.Word())})"),
        5 => Guard("t", $"contains(t, {Bind(values.Word())})"),
        6 => Guard("l", $"size(l) = {Bind(ItemValues.Number(1 + random.Next(2)))}"),
        7 => Guard("v", $"attribute_type(v, {Bind(ItemValues.Of("S", random.Pick(ItemValues.Types)))})"),
        < 10 => Guard("n", Comparison()),
        _ => Comparison(),
    };

    /// <summary>
    /// Builds a key condition for a partition, with a random comparison on the sort key if one is given.
    /// </summary>
    public string KeyCondition(string partition, int? sortKey) =>
        $"pk = {Bind(ItemValues.Of("S", partition))}"
        + (sortKey is { } key ? $" AND sk {random.Pick(Comparators[..^1])} {Bind(ItemValues.Number(key))}" : "");

    private string Comparison() => $"{(random.Next(5) == 0 ? "NOT " : "")}n {random.Pick(Comparators)} {Number()}";

    private string Guard(string attribute, string test) => random.NextBoolean()
        ? $"attribute_exists({attribute}) AND ({test})"
        : $"attribute_not_exists({attribute}) OR ({test})";

    private string Number() => Bind(values.Draw("N"));

    private string List() => Bind(values.Draw("L"));

    private string Bind(JsonObject value)
    {
        var bound = (request["ExpressionAttributeValues"] ??= new JsonObject()).AsObject();
        var name = $":{(char)('a' + bound.Count)}";
        bound[name] = value;
        return name;
    }
}
