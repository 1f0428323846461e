using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis;

/// <summary>A command of an operation with its reply, which means nothing unless the operation is ok.</summary>
/// <param name="Position">Its index in the operation, counting the commands that the node does not support.</param>
internal sealed record RedisStep(RedisCommand Command, OperationValue Reply, int Position);
