using Elastickv.Jepsen.Checker.Explanations.Steps;
using Elastickv.Jepsen.Checker.Tests.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Tests.Consistency.Models;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>One DynamoDB request between two sets of stored items. <c>a1</c> is the item a whose n is 1.</summary>
internal sealed class DynamoStepTests
{
    private const string Get = "GetItem {'TableName':'t','Key':{'pk':{'S':'a'}}}";
    private const string Increment = "'TableName':'t','UpdateExpression':'ADD n :v',"
        + "'ExpressionAttributeValues':{':v':{'N':'1'}},'Key':{'pk':{'S':";

    private const string Update = "UpdateItem {'ReturnValues':'UPDATED_NEW'," + Increment + "'a'}}}";
    private const string Transaction = "TransactWriteItems {'ClientRequestToken':'x','TransactItems':[{'Update':{"
        + Increment + "'a'}}}},{'Update':{" + Increment + "'b'}}}}]}";

    private const string Two = "{'Attributes':{'n':{'N':'2'}}}";

    [TestCase(Get, "{}", "a1", null, StepEffects.NotFound, false)]
    [TestCase(Get, "{}", "a1", "a2", StepEffects.WrongReply, true)]
    [TestCase(Update, Two, "a1", "a2", null, false)]
    [TestCase(Update, Two, "a1", null, StepEffects.NothingStored, true)]
    [TestCase(Update, Two, "a1", "a3", StepEffects.WrongValue, true)]
    [TestCase(Update, Two, "a2", "a3", StepEffects.WrongReply, false)]
    public void Wrong_replies_and_wrong_rows_are_reported_separately(
        string request, string reply, string before, string? after, string? effect, bool hasWrongRows)
    {
        var result = Check(request, reply, before, after);

        Assert.That((result.Fault?.Effect, result.HasWrongRows), Is.EqualTo((effect, hasWrongRows)));
        Assert.That(
            result.Fault?.Describe().StartsWith("It succeeded", StringComparison.Ordinal) == true,
            Is.EqualTo(effect is StepEffects.NothingStored or StepEffects.WrongValue));
    }

    [TestCase(2, "{}", null, ExpectedResult = true)]
    [TestCase(1, "{}", null, ExpectedResult = false)]
    [TestCase(2, "{}", "a2", ExpectedResult = false)]
    [TestCase(2, "{'Error':'ValidationException'}", null, ExpectedResult = false)]
    public bool A_repeated_token_may_succeed_without_any_effect(int times, string reply, string? after) =>
        Check(Transaction, reply, "a1 b1", after, times: times).Fault is null;

    [TestCase("a2 b6", ExpectedResult = true)]
    [TestCase("a6 b2", ExpectedResult = true)]
    [TestCase("a2 b7", ExpectedResult = false)]
    [TestCase("a2 b1", ExpectedResult = false)]
    public bool In_a_known_race_each_item_may_be_read_at_another_moment(string after) =>
        Check(Transaction, "{}", "a1 b1", after, new([], [Store(RowSet.Empty, "a5 b5")], 0))
            is { Fault: null, IsApproximate: true };

    private static StepResult Check(
        string request, string reply, string before, string? after, LooseKeys? loose = null, int times = 1)
    {
        var words = request.Split(' ', 2);
        var answered = ServiceCalls.Call("request", words[0], words[1], reply).Split(" -> ")[1];
        var calls = Sketch.Table(Sketch.Times(times, $"request {answered}"));
        var old = Store(RowSet.Empty, before);
        return new DynamoRowModel(calls, hasSeveralGroups: false).Steps[0]
            .Check(old, Store(old, after), loose ?? LooseKeys.None);
    }

    private static RowSet Store(RowSet rows, string? items) => rows.With(
        from item in items?.Split(' ') ?? []
        let value = $"\0DI\u0001{Attribute("pk", 1, item[..1])}{Attribute("n", 2, item[1..])}"
        select new LoggedRun().Entry(1, 2, $"!ddb|item|dA|1|{item[0]}\0={value}").Log[0].Rows[0]);

    private static string Attribute(string name, int type, string value) =>
        Field(1, Field(1, name) + Field(2, Field(type, value)));

    private static string Field(int number, string text) => $"{(char)((number << 3) | 2)}{(char)text.Length}{text}";
}
