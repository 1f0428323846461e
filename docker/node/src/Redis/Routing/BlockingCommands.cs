using System.Text;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Dialects;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.Redis.Routing;

/// <summary>
/// Serves BLPOP, BZPOPMIN and XREAD by polling the leader until data arrives, the timeout passes, or the client
/// disconnects.
/// </summary>
internal sealed class BlockingCommands(CommandRouter router, RedisDialect dialect, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private static ReadOnlySpan<byte> Nothing => "*-1\r\n"u8;

    public static bool Serves(CommandSpec spec) => spec.Waits || spec.Name is "xread";

    /// <param name="isGone">Whether the client has hung up. An item popped after that would be lost.</param>
    public async Task<RouteOutcome> ServeAsync(CommandSpec spec, Arguments command, object client, Func<bool> isGone)
    {
        try
        {
            if (spec.Waits)
                return await PollAsync(command.Timeout(), () => PopAsync(command, client), isGone);

            StreamRead read = StreamRead.Parse(command);
            ReadOnlyMemory<byte>[] words = [.. Enumerable.Range(0, command.Count).Select(command.Memory)];
            return await ResolveLastIdsAsync(read, words)
                ?? await PollAsync(read.BlockMs / 1000.0, () => ReadAsync(words), isGone);
        }
        catch (CommandException e)
        {
            return RouteOutcome.Failed(e.Message);
        }
    }

    private async Task<RouteOutcome> PollAsync(double? timeout, Func<Task<RouteOutcome>> attempt, Func<bool> isGone)
    {
        long begun = time.GetTimestamp();
        double seconds = dialect.WaitSeconds(timeout);
        do
        {
            RouteOutcome outcome = await attempt();
            if (!outcome.Reply.Span.SequenceEqual(Nothing))
                return outcome;

            double left = seconds - time.GetElapsedTime(begun).TotalSeconds;
            if (left <= 0)
                break;

            await Task.Delay(TimeSpan.FromSeconds(Math.Clamp(left, 0.001, PollInterval.TotalSeconds)), time);
        }
        while (!isGone());

        return RouteOutcome.Done(dialect.TimeoutReply);
    }

    /// <summary>Attempts a pop, first checking that a key exists to avoid a needless log entry.</summary>
    private async Task<RouteOutcome> PopAsync(Arguments command, object client)
    {
        RouteOutcome found = await ReadAsync(
            ["EXISTS"u8.ToArray(), .. Enumerable.Range(1, command.Count - 2).Select(command.Memory)]);
        if (found.IsError)
            return found;

        if (found.Reply.Span.SequenceEqual(":0\r\n"u8))
            return RouteOutcome.Done(Nothing.ToArray());

        return await router.RouteAsync(
            new RoutedRequest([command], IsMulti: false, Read: null, IsForwarded: false) { Client = client });
    }

    /// <summary>
    /// Replaces each <c>$</c> by the id of its stream's last entry, so that later attempts agree on it.
    /// </summary>
    /// <returns>The error if that failed, otherwise null.</returns>
    private async Task<RouteOutcome?> ResolveLastIdsAsync(StreamRead read, ReadOnlyMemory<byte>[] words)
    {
        const int LineOfId = 3;
        for (int key = read.FirstKey; key < read.FirstKey + read.Keys; key++)
        {
            if (!words[key + read.Keys].Span.SequenceEqual("$"u8))
                continue;

            RouteOutcome last = await ReadAsync(
                [Word("XREVRANGE"), words[key], Word("+"), Word("-"), Word("COUNT"), Word("1")]);
            if (last.IsError)
                return last;

            string[] lines = Encoding.Latin1.GetString(last.Reply.Span).Split("\r\n", LineOfId + 2);
            words[key + read.Keys] = Word(lines.Length > LineOfId ? lines[LineOfId] : "0-0");
        }

        return null;
    }

    private Task<RouteOutcome> ReadAsync(ReadOnlyMemory<byte>[] words) =>
        router.RouteAsync(RoutedRequest.ForRead(new Arguments(words, words.Length)));

    private static byte[] Word(string text) => Encoding.ASCII.GetBytes(text);
}
