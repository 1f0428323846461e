using System.Text;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Tests.Rehearsals;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

internal sealed class RedisSessionTests
{
    private const string Busy = "BUSY server overloaded";
    private static readonly Invocation Increment = new(FunctionName.Incr, "c1", OperationValue.Nil);
    private static readonly RespCommand Command = RespCommand.Of("INCR", "c1");

    [Test]
    public async Task A_command_that_was_shed_is_sent_again()
    {
        var completion = await SendAsync(new Refusing(Busy, times: 2), TimeSpan.FromMinutes(1));

        Assert.That(completion, Is.EqualTo(new Completion(OperationType.Ok, OperationValue.Of(1))));
    }

    [Test]
    public async Task A_node_that_stays_busy_fails_the_operation_with_its_error_text()
    {
        var completion = await SendAsync(new Refusing(Busy, int.MaxValue), TimeSpan.FromMilliseconds(50));

        Assert.That((completion.Type, completion.Error, completion.FailsOnlyAtLeader), Is.EqualTo((OperationType.Fail, Busy, true)));
    }

    [TestCase("raft engine: envelope cutover in progress", OperationType.Fail, true)]
    [TestCase("redis txn retry limit exceeded", OperationType.Fail, true)]
    [TestCase("ERR leader redis address unknown for 127.0.0.1:1", OperationType.Fail, true)]
    [TestCase("ERR max connections per client exceeded", OperationType.Fail, true)]
    [TestCase("ERR unsupported command 'INCR'", OperationType.Fail, false)]
    [TestCase("ERR EXEC read fence route changed after ambiguous dispatch", OperationType.Info, false)]
    [TestCase("ERR something new", OperationType.Info, false)]
    public async Task Errors_other_than_busy_are_not_retried(string error, OperationType type, bool onlyAtLeader)
    {
        var completion = await SendAsync(new Refusing(error, times: 1), TimeSpan.FromMinutes(1));

        Assert.That((completion.Type, completion.Error, completion.FailsOnlyAtLeader), Is.EqualTo((type, error, onlyAtLeader)));
    }

    [TestCase(RedisAccess.Read, OperationType.Fail)]
    [TestCase(RedisAccess.Write, OperationType.Info)]
    public async Task An_error_inside_the_reply_to_EXEC_is_passed_on(RedisAccess access, OperationType type)
    {
        var session = new RedisSession(new SteadyConnection(new Refusing("write conflict", times: 2)), TimeSpan.FromMinutes(1));

        var completion = await session.TransactAsync(Increment, access, [Command, Command], Replies.Texts, CancellationToken.None);

        Assert.That((completion.Type, completion.Error), Is.EqualTo((type, "write conflict")));
    }

    private static Task<Completion> SendAsync(MemoryRedis server, TimeSpan timeout) =>
        new RedisSession(new SteadyConnection(server), timeout)
            .SendAsync(Increment, RedisAccess.Write, Command, Replies.Number, CancellationToken.None);

    private sealed class Refusing(string error, int times) : MemoryRedis
    {
        private int _refused;

        public override RespReply Execute(RespCommand command) =>
            _refused++ < times ? RespReply.Error(Encoding.UTF8.GetBytes(error)) : base.Execute(command);
    }
}
