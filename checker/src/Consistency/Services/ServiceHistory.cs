using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>
/// The history format of the models <c>dynamodb</c>, <c>s3</c> and <c>sqs</c>. The value of an operation is a list of
/// steps. A step holds the name of an API call, its request and its reply, both as JSON texts; the reply is nil in the
/// invocation. The key of an operation names the group of items, objects or queues that it uses.
/// </summary>
public static class ServiceHistory
{
    public const string DynamoModel = "dynamodb", S3Model = "s3", SqsModel = "sqs";

    /// <summary>
    /// The function of one request. One that changes nothing may use <see cref="FunctionName.Read"/>.
    /// </summary>
    public const string Request = "request";

    /// <summary>The function of requests that are sent one by one, on data that no other process uses.</summary>
    public const string Sequence = "sequence";

    /// <summary>The member of a reply that holds the code of an error.</summary>
    public const string ErrorMember = "Error";

    private static readonly JsonSerializerOptions Plain =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// The reply to a request that was refused for what it asks, such as a condition that does not hold.
    /// </summary>
    public static JsonObject Error(string code) => new() { [ErrorMember] = code };

    /// <summary>A request or reply as a step holds it.</summary>
    public static OperationValue Format(JsonObject json) => OperationValue.Of(json.ToJsonString(Plain));
}
