using System.Text;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Routing;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.RawKv;

/// <summary>Runs the <see cref="RawCommands"/>, and reports every failure with the status Unknown.</summary>
internal sealed class RawStore(CommandRouter router)
{
    /// <summary>What requests wait for, since their port opens before those of other clients.</summary>
    public Task Ready { get; init; } = Task.CompletedTask;

    public async Task<ReadOnlyMemory<byte>> RunAsync(CommandSpec command, params ReadOnlyMemory<byte>[] arguments)
    {
        await Ready;
        ReadOnlyMemory<byte>[] words = [Encoding.ASCII.GetBytes(command.Name), .. arguments];
        var answer = await router.CallAsync(command, new Arguments(words, words.Length), refusal: "RAW ");
        return answer.End == InnerEnd.Done
            ? answer.Reply
            : throw new RpcException(RpcCode.Unknown, ErrorReplies.WithoutCode(answer.Error));
    }
}
