using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Workloads.Reproductions.Shell;

/// <summary>Turns the rows of a request file's first cluster into a <see cref="ShellScript"/>.</summary>
internal sealed class ShellRows
{
    /// <summary>More similar rows than this become a loop, and a longer value is generated.</summary>
    private const int MaxRepeats = 3, MaxValue = 100;

    private readonly ShellScript _script;
    private readonly ShellSteps _steps;
    private readonly List<RequestRow> _rows;

    /// <summary>The life after each row; null for a file without admin rows.</summary>
    private readonly List<Life?> _lives = [];

    /// <summary>The node to which clients connect.</summary>
    private readonly int _target;

    private ShellRows(RequestFile file)
    {
        _rows = [.. file.DrawRound(1).TakeWhile((row, at) => at == 0 || row.Sides[0][0].Operation != AdminRow.Start)];
        foreach (var row in _rows)
        {
            var life = _lives.LastOrDefault();
            _lives.Add(row.Protocol == RequestTable.Admin ? AdminRow.Continue(life, row.Sides[0][0]) : life);
        }

        var (last, route) = (_lives[^1], file.Route);
        _script = new(new(
            last?.Size.Nodes ?? route.Nodes,
            last?.Size.Groups ?? file.Groups ?? route.Groups,
            file.IsAdmin || file.IsEncrypted,
            ServesAws: _rows.Exists(row => row.Protocol is not (RequestTable.Admin or RequestTable.Redis)),
            last?.Has("snapshot") == true ? Compactions.SnapshotCount : file.TakesSnapshots ? file.SnapshotCount : null,
            file.NodeArguments));
        (_steps, _target) = (new(_script), route.Nodes);
    }

    public static ShellScript Write(RequestFile file)
    {
        var writer = new ShellRows(file);
        writer.SetUp(file);
        for (var at = 0; at < writer._rows.Count;)
            at += writer.Write(at);
        if (writer._rows[^1] is var last && !(IsStep(last) && last.Right.Count > 0))
            writer._steps.Report();
        return writer._script;
    }

    /// <summary>Writes a life whose last step must end without a violation.</summary>
    public static ShellScript Write(Life life) => Write(RequestFile.Parse(
        "protocol admin\n" + string.Join('\n', life.ListPrefixes().Select(
            one => $"{(one.Depth == 0 ? AdminRow.Start : AdminRow.Step)} {one.LastStep}")) + """ => {"valid":true}""",
        $"{life}"));

    private static bool IsStep(RequestRow row) => AdminRow.IsClusterStep(row.Sides[0][0].Operation)
        && row.Protocol == RequestTable.Admin;

    /// <summary>Checks whether a later row needs the state that this row leaves in its Redis connection.</summary>
    private static bool OpensSession(RequestRow row) => row.Protocol == RequestTable.Redis && row.Sides is [var side]
        && side.Exists(one => one.Connection > 0 || one.HalfCloses || one.Operation.ToUpperInvariant()
            is Request.Multi or Request.Receive or "WATCH" or "SELECT" or "SUBSCRIBE" or "PSUBSCRIBE" or "HELLO");

    private static IEnumerable<string> DescribeExpected(RequestRow row)
    {
        var right = IsStep(row) && row.Right is [var only] ? ReplyJson.Parse(only) as JsonObject : null;
        List<string> kinds = right?[LifeOutcome.Violations] is JsonObject absent
            ? [.. absent.Select(one => one.Key).Where(kind => LifeViolations.Rank(kind) >= 0)]
            : [];
        if (kinds is not [])
            yield return $"With the bug, {string.Join(", or ", kinds.Select(LifeViolations.Describe))}.";
        else if (right?.ContainsKey("valid") == true)
            yield return "Expected: every undamaged node serves, and no value is lost or in cleartext.";
        else if (row.Right.Count > 0)
            yield return $"Expected: {Spell(row.Expected)}";
        if (row.Wrong.Count > 0)
            yield return $"With the bug: {Spell(string.Join(" or ", row.Wrong))}";
        if (kinds.Exists(kind => kind is LifeViolations.StorageNonce or LifeViolations.RaftNonce))
            yield return "No plain command shows a reused nonce: the suite finds it by decoding the node's files.";

        string Spell(string patterns) => RequestRow.Fill(patterns, Placeholders.ShownNamespace)
            .Replace("""{"error":""}""", "an error", StringComparison.Ordinal)
            .Replace("""{"status":"runs"}""", "the node runs", StringComparison.Ordinal)
            .Replace($"\"{TableSteps.Done}\"", IsStep(row) ? "the node runs" : "\"done\"", StringComparison.Ordinal);
    }

    private void SetUp(RequestFile file)
    {
        foreach (var setting in file.Settings)
            _script.LeaveToReader($"add the flags of the suite's setting {setting} to the function start");
        if (file.KekService is not null || _lives[^1]?.World == Life.VaultCluster)
            _script.LeaveToReader("keep the KEK in Vault's transit engine, and give the nodes its URI");
        if (file.IsAdmin)
            return;
        _script.BeginStep("Start the cluster.");
        _steps.Found();
        if (file.Route.FindLeader(2) > 0)
            _steps.TryTake(new ClusterStep.Transfer(Node: 2, Group: 2));
        string[] rollout = [RolloutAction.Bootstrap, RolloutAction.EnableStorageEnvelope];
        if (file.IsEncrypted)
        {
            _steps.TryTake(new ClusterStep.Rollout(
                _script.Shape.Groups > 1 ? [.. rollout] : [.. rollout, RolloutAction.EnableRaftEnvelope]));
        }

        _script.BeginStep("Send the requests.");
    }

    /// <summary>Returns the number of rows that it has written.</summary>
    private int Write(int at)
    {
        var (row, request) = (_rows[at], _rows[at].Sides[0][0]);
        if (IsStep(row))
        {
            WriteStep(row, _lives[at]!);
            return 1;
        }

        if (at > 0 && IsStep(_rows[at - 1]))
            _script.Add("");
        var similar = _rows.Skip(at)
            .TakeWhile(other => other.Expected == row.Expected && Strip(other.Text) == Strip(row.Text)).ToList();
        var count = similar.Count > MaxRepeats ? similar.Count : 1;
        if (OpensSession(row))
            return WriteSession(at);
        var commands = row.Sides.ConvertAll(side => string.Join("; ", Format(row.Protocol, side)));
        var command = commands is [var only]
            ? only
            : $"({string.Concat(commands.Select(one => $"{{ {one}; }} & "))}wait)";
        if (command.Contains("PASTE-", StringComparison.Ordinal))
            _script.LeaveToReader($"fill in a field of an earlier reply, and run {command}");
        else if (count == 1)
            _script.Add(command);
        else if (similar.TrueForAll(other => other.Text == row.Text))
            _script.Add($"for _ in {{1..{count}}}; do {command}; done | tail -n 1");
        else
            _script.LeaveToReader($"send the {count} requests from {row.Text} to {similar[^1].Text}");
        DescribeExpected(row).ToList().ForEach(_script.Comment);
        if (AdminRow.IsCall(request) && row.Wrong.Count > 0 && at < _rows.Count - 1)
            _steps.Report();
        return count;

        static string Strip(string text) => string.Concat(text.Where(letter => !char.IsAsciiDigit(letter)));
    }

    private void WriteStep(RequestRow row, Life life)
    {
        var request = row.Sides[0][0];

        // Of a life's two writes, the script leaves out the RawPut.
        var meaning = AdminRow.Format(request)[2..].Replace("two values", "a value", StringComparison.Ordinal)
            .Replace("two writes", "a write", StringComparison.Ordinal);
        _script.BeginStep(AdminRow.IsObserved(request) ? $"{life.Depth}. {meaning}" : meaning);
        if (AdminRow.IsObserved(request))
            _steps.Take(life, isCopied: _lives.Exists(later => later?.From == life.Depth));
        else if (request.Operation == AdminRow.Start)
            _steps.Found();
        else if (!_steps.TryTake(AdminRow.ToStep(request)))
            _script.LeaveToReader(meaning);
        if (row.Right.Count > 0)
            _steps.Report();
        DescribeExpected(row).ToList().ForEach(_script.Comment);
    }

    /// <summary>Each call of <c>redis-cli</c> has its own connection, so these rows have to be typed into it.</summary>
    private int WriteSession(int at)
    {
        var rows = _rows.Skip(at).TakeWhile(row => row.Protocol == RequestTable.Redis).ToList();
        foreach (var row in rows)
        {
            _script.Comment($"> {RequestRow.Fill(row.Text, Placeholders.ShownNamespace)}");
            DescribeExpected(row).ToList().ForEach(_script.Comment);
        }

        _script.LeaveToReader("type the commands of the comment above into redis-cli, with one terminal for each "
            + $"connection; the last two digits of the port are {_target}{ShellNodes.Redis}");
        return rows.Count;
    }

    private IEnumerable<string> Format(string protocol, List<Request> side)
    {
        var requests = side.ConvertAll(Fill);
        var (first, redis) = (requests[0], $"redis-cli -p {ShellNodes.Port(_target, ShellNodes.Redis)}");
        if (first.IsSleep)
            return PasteText.Format(RequestTable.Admin, requests, "");
        if (protocol == RequestTable.Admin)
        {
            var (address, command) = (ShellNodes.Address(first.Port.Node, first.Port.Group), FindCommand(first));
            if (command is null)
                return [ShellScript.Unmark(AdminRow.Format(first, address))];
            return [ShellScript.Join(ToolCommands.At(ShellScript.Mark(address), command))];
        }

        var lines = PasteText.Format(protocol, requests, Placeholders.ShownNamespace).ToList();
        if (first.IsRedisCommand(protocol))
        {
            // An argument cannot hold every byte, nor more than 128 KiB.
            var words = RedisWords.List(first);
            var isPlain = lines is [var line] && !line.Contains("<<", StringComparison.Ordinal)
                && words.TrueForAll(word => word.All(letter => letter is >= ' ' and <= '~'));
            return isPlain
                ? [$"{redis} {ShellScript.Join(words)}"]
                : [$"printf '%s\\n' {ShellScript.Join(lines)} | {redis}"];
        }

        var endpoint = protocol switch
        {
            RequestTable.Redis => ShellNodes.Address(_target, 1),
            RequestTable.S3 => $"http://{ShellNodes.Address(_target, ShellNodes.S3)}",
            "sqs" => $"http://{ShellNodes.Address(_target, ShellNodes.Sqs)}",
            _ => $"http://{ShellNodes.Address(_target, ShellNodes.Dynamo)}",
        };

        // The AWS CLI opens that path anew, which would truncate the script's output if it is a file.
        return lines.Select(line =>
            ShellScript.Unmark(line).Replace(PasteText.Endpoint, endpoint, StringComparison.Ordinal)
            + (line.EndsWith(" /dev/stdout", StringComparison.Ordinal) ? " | cat" : ""));

        static string[]? FindCommand(Request call) => ReplyJson.Parse(call.Arguments) is JsonObject json
            ? ToolCommands.Translate(call.Operation, json)
            : null;
    }

    private Request Fill(Request request)
    {
        // A row's own keys differ from those of the steps.
        var arguments = Placeholders.Replace(request.Arguments, name => name.Split(':') switch
        {
            ["dek", var number] => _script.UseKey($"_{number}"),
            ["address", [_, var node]] => ShellScript.Mark(ShellNodes.Address(node, request.Port.Group)),
            [var kind and ("fill" or "noise"), var size] when int.TryParse(size, out var length) && length > MaxValue =>
                ShellScript.Expand($"{kind}:{length}"),
            _ => null,
        });
        return Placeholders.Fill(
            request with { Arguments = arguments, Connection = 0 },
            Placeholders.ShownNamespace,
            (name, _) => $"PASTE-{name}-HERE");
    }
}
