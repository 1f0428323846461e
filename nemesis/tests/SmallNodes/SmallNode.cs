using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

/// <summary>
/// A node of as little as faults need to show what they find: registers that the first node keeps for all, and the others ask it for. A request is a line, <c>GET key</c> or
/// <c>SET key value</c>, and so is an answer. Whoever says something else is told that it is wrong.
/// </summary>
internal sealed class SmallNode(Flaw flaw, SmallStore? store, IPEndPoint leader, DatagramLink? datagrams)
{
    /// <summary>The variable that holds its <see cref="Flaw"/>.</summary>
    public const string Variable = "SMALL_NODE";

    /// <summary>The variable that is there if nodes ask each other by datagrams, and not by streams.</summary>
    public const string DatagramVariable = "SMALL_NODE_DATAGRAMS";

    /// <summary>The variable that is set if no fault is planned.</summary>
    public const string CalmVariable = "SMALL_NODE_CALM";

    private const string First = "n1";

    private readonly ConcurrentDictionary<string, string> _known = new();

    /// <summary>How long an answer may take. Without faults it is long, or a busy machine would act as one.</summary>
    public static TimeSpan Patience { get; } =
        TimeSpan.FromSeconds(Environment.GetEnvironmentVariable(CalmVariable) is null ? 0.25 : 60);

    public static async Task<int> RunAsync(string[] arguments)
    {
        var flaw = Enum.Parse<Flaw>(Environment.GetEnvironmentVariable(Variable) ?? $"{Flaw.None}");
        var store = new SmallStore(Flag("--raftDataDir"), arguments.Contains("--encryption-enabled"), flaw);
        var members = Flag("--raftBootstrapMembers").Split(',').Select(member => member.Split('=')).ToDictionary(member => member[0], member => IPEndPoint.Parse(member[1]));
        using var datagrams = Environment.GetEnvironmentVariable(DatagramVariable) is null ? null : new DatagramLink(flaw, members[First]);
        var isFirst = Flag("--raftId") == First;
        var node = new SmallNode(flaw, isFirst ? store.Load() : null, members[First], datagrams);
        await Task.WhenAll(
            node.ServeAsync(IPEndPoint.Parse(Flag("--redisAddress"))),
            node.ServeAsync(IPEndPoint.Parse(Flag("--address"))),
            isFirst && datagrams is not null ? DatagramLink.ServeAsync(members[First], line => node.Execute(line.Split(' '))) : Task.CompletedTask);
        return 0;

        string Flag(string name) => arguments[Array.IndexOf(arguments, name) + 1];
    }

    private async Task ServeAsync(IPEndPoint port)
    {
        using var listener = new TcpListener(port);
        listener.Start();
        while (true)
            _ = AnswerAsync(await listener.AcceptTcpClientAsync());
    }

    private async Task AnswerAsync(TcpClient client)
    {
        using var connection = new LineConnection(client);
        try
        {
            while (await connection.ReadAsync() is { } line)
            {
                var words = line.Split(' ');
                if (words is not (["GET", _] or ["SET", _, _]))
                {
                    if (flaw == Flaw.Fragile)
                        Environment.Exit(1);
                    await connection.WriteAsync("ERR");
                    continue;
                }

                // The first node asks itself, so that its reads queue behind the writes that nobody waited for.
                var asks = store is null || (flaw == Flaw.Unconfirmed && datagrams is not null);
                await connection.WriteAsync(asks ? await AskAsync(line, words) : Execute(words));
            }
        }
        catch (Exception exception) when (exception is IOException or SocketException)
        {
            // Whoever waits for the answer learns that there will be none.
        }
    }

    private string Execute(string[] words) => words is [_, var key, var value] ? store!.Set(key, value) ? "OK" : "ERR no space" : store!.Get(words[1]) ?? "";

    private async Task<string> AskAsync(string line, string[] words)
    {
        var asked = AskLeaderAsync(line);
        if (flaw == Flaw.Impatient && words.Length == 2 && _known.TryGetValue(words[1], out var known))
        {
            await ((Task)asked).WaitAsync(Patience).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!asked.IsCompleted)
                return known;
        }

        var answer = await asked;
        if (words.Length == 2)
            _known[words[1]] = answer;
        return answer;
    }

    private async Task<string> AskLeaderAsync(string line)
    {
        if (datagrams is not null)
            return await datagrams.AskAsync(line);
        using var connection = await LineConnection.OpenAsync(leader);
        return await connection.AskAsync(line);
    }
}
