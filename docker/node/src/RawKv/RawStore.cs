using System.Text;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Redis.Routing;
using Elastickv.Node.Transport.Rpc;

namespace Elastickv.Node.RawKv;

/// <summary>
/// Runs the <see cref="RawCommands"/>. Like upstream, it reports every failure with the status Unknown.
/// </summary>
internal sealed class RawStore(CommandRouter router)
{
    public async Task<ReadOnlyMemory<byte>> RunAsync(CommandSpec command, params ReadOnlyMemory<byte>[] arguments)
    {
        ReadOnlyMemory<byte>[] words = [Encoding.ASCII.GetBytes(command.Name), .. arguments];
        var answer = await router.CallAsync(command, new Arguments(words, words.Length), refusal: "RAW ");
        return answer.End == InnerEnd.Done
            ? answer.Reply
            : throw new RpcException(RpcCode.Unknown, ErrorReplies.WithoutCode(answer.Error));
    }
}
