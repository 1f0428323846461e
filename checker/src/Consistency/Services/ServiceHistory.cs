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
internal static class ServiceHistory
{
    public const string DynamoModel = "dynamodb", S3Model = "s3", SqsModel = "sqs";

    /// <summary>
    /// The operation name for a single request. A read-only request may use <see cref="FunctionName.Read"/> instead.
    /// </summary>
    public const string Request = "request";

    /// <summary>The operation name for requests sent one by one, on data that no other process uses.</summary>
    public const string Sequence = "sequence";

    /// <summary>The member of a reply that holds the code of an error.</summary>
    public const string ErrorMember = "Error";

    private static readonly JsonSerializerOptions Plain =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>
    /// Creates the reply for a request that the service rejected, for example because of a failed condition.
    /// </summary>
    public static JsonObject Error(string code) => new() { [ErrorMember] = code };

    /// <summary>Serializes a request or reply to the JSON text stored in a history.</summary>
    public static OperationValue Format(JsonObject json) => OperationValue.Of(json.ToJsonString(Plain));
}
