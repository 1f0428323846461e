using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Workloads.Counters;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Registers;
using Elastickv.Jepsen.Workloads.Tests.Rehearsals;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

internal sealed class ForeignReplyTests
{
    [Test]
    public async Task A_read_that_gets_the_value_of_a_concurrent_read_has_one_cause() => Assert.That(
        await FindCausesAsync(new Crossing("GET", "GET"), RegistersWorkload.Kind),
            Is.EqualTo(new[] { "foreign-reply" }));

    [Test]
    public async Task A_write_that_gets_the_reply_to_another_command_has_one_cause() => Assert.That(
        await FindCausesAsync(new Crossing("SET", "INCR"), RegistersWorkload.Kind, CountersWorkload.Kind),
        Is.EqualTo(new[] { "foreign-reply" }));

    [Test]
    [Category("Slow")]
    public async Task A_missing_value_is_not_a_foreign_reply() => Assert.That(
        await FindCausesAsync(new WrongRedis("GET", (_, _) => RespReply.Nil(RespKind.Bulk)), RegistersWorkload.Kind),
        Is.Not.Empty.And.No.Member("foreign-reply"));

    private static async Task<List<string?>> FindCausesAsync(MemoryRedis server, params WorkloadKind[] kinds)
    {
        var result = await Rehearsal.RunAsync(server, 7, [.. kinds]);
        var causes = CauseFinder.Find(new RunRecord { History = result.History }, result.Verdict.Results);
        return [.. causes.Select(cause => cause.Signature)];
    }

    /// <summary>Now and then answers one command with the last reply to another.</summary>
    private sealed class Crossing(string victim, string source) : MemoryRedis
    {
        private RespReply? _last;
        private int _count;

        public override RespReply Execute(RespCommand command)
        {
            var (reply, last) = (base.Execute(command), _last);
            _last = command.Name == source ? reply : _last;
            return command.Name == victim && ++_count % 20 == 0 ? last ?? reply : reply;
        }
    }
}
