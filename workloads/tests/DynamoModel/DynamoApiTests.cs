using Amazon.Runtime;
using Elastickv.Jepsen.Workloads.DynamoModel;

namespace Elastickv.Jepsen.Workloads.Tests.DynamoModel;

internal sealed class DynamoApiTests
{
    [TestCase("invalid number attribute", ExpectedResult = true)]
    [TestCase("Transaction request cannot include multiple operations on one item", ExpectedResult = true)]
    [TestCase("leader not found", ExpectedResult = false)]
    [TestCase("txn locked", ExpectedResult = false)]
    [TestCase("encrypted value failed integrity check", ExpectedResult = false)]
    public bool A_ValidationException_is_a_reply_only_if_it_is_about_the_request(string message) =>
        DynamoApi.IsReply(new AmazonServiceException(message) { ErrorCode = "ValidationException" });
}
