namespace Elastickv.Node.AwsJson;

/// <summary>Answers the requests of DynamoDB or SQS.</summary>
internal interface IJsonService
{
    /// <exception cref="AwsException">The request is refused.</exception>
    Task<JsonReply> AnswerAsync(string operation, byte[] body);
}
