using Elastickv.Jepsen.Checker.Consistency.Redis;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>The history model for Redis commands on keys of any type; see <see cref="RedisHistory"/>.</summary>
internal sealed class RedisHistoryModel : IHistoryModel
{
    public string Name => RedisHistory.ModelName;

    public string Summary =>
        "read, command, multi, script and sequence of [[word … reply] …]: linearizable, with the replies of Redis";

    public IReadOnlyList<string> Consistencies => [];

    public IHistoryCheck Begin(CheckRequest request) => new RedisCheck(request);
}
