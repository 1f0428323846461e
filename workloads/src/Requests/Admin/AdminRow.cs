using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Requests.Admin;

/// <summary>
/// Parses and formats the lines of the admin request table: gRPC calls and cluster steps such as <c>START</c> and
/// <c>KILL</c>.
/// </summary>
internal static partial class AdminRow
{
    public const string Start = "START", Rollout = "ROLLOUT", Lead = "LEAD", Kill = "KILL", Restart = "RESTART";
    public const string Join = "JOIN", Send = "SEND", Step = "STEP", Wiped = "wiped", With = "with";
    public const string Measure = "MEASURE";

    [GeneratedRegex(@"\.(Raw)?(Get|List|Status|Configuration|Watch|Stream|Scan|Latest|Resync|Verify)",
        RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Read { get; }

    public static bool IsCall(Request row) => row.Operation.Contains('.', StringComparison.Ordinal);

    public static bool IsClusterStep(string operation) =>
        operation is Start or Step or Rollout or Lead or Kill or Restart or Join or Measure;

    public static bool BeginsLife(Request row) => row.Operation == Start && Life.AllWorlds.Contains(row.Arguments);

    /// <summary>
    /// Begins a life with a START row, or extends it with a STEP row. Other rows act on its cluster, but have no
    /// number.
    /// </summary>
    /// <exception cref="FormatException">The row cannot follow that life.</exception>
    public static Life Continue(Life? life, Request row) => (row.Operation, life) switch
    {
        (Start, _) => BeginsLife(row) ? Life.Parse(row.Arguments) : Life.Begin((ClusterStep.Found)ToStep(row)),
        (_, null) => throw new FormatException($"{row.Operation} needs a cluster: begin with START"),
        (Step, _) => life.Then(row.Arguments),
        (_, { IsStopped: true }) => throw new FormatException($"{row.Operation} needs a running node: add STEP start"),
        _ => life,
    };

    /// <summary>Whether a row's reply is the outcome of a life's step, for which the disk is audited.</summary>
    public static bool IsObserved(Request row) => row.Operation == Step || BeginsLife(row);

    /// <summary>Returns the step of a row that is not <see cref="IsObserved"/>.</summary>
    public static ClusterStep ToStep(Request row)
    {
        var ((node, group), words) = (row.Port, ListWords(row));
        var flags = words.SkipWhile(word => word == Wiped).Skip(1).Select(flag => flag.TrimStart('-'));
        return (row.Operation, words) switch
        {
            _ when IsCall(row) => new ClusterStep.Call(row.Operation, row.Arguments, node, group),
            (Start, _) => new ClusterStep.Found(words[0][0] - '0', words[1][0] - '0'),
            (Rollout, _) => new ClusterStep.Rollout([.. words]),
            (Measure, _) => new ClusterStep.Measure(Measurement.ParseKind(words[0])!.Value),
            (Lead, _) => new ClusterStep.Transfer(node, group),
            (Kill, _) => new ClusterStep.Bounce(node, Change: null, Wipes: false),
            (Join, _) => new ClusterStep.Bounce(node, new() { Joins = true }, Wipes: true),
            (Restart, [With, .. var assignment]) =>
                new ClusterStep.Bounce(
                    node, new() { Assignment = string.Join(' ', assignment).TrimStart('-') }, Wipes: false),
            (Restart, _) => new ClusterStep.Bounce(node, new() { Without = [.. flags] }, words is [Wiped, ..]),
            _ => new ClusterStep.Sleep(
                TimeSpan.FromMilliseconds(int.Parse(row.Arguments, CultureInfo.InvariantCulture))),
        };
    }

    /// <exception cref="FormatException">A step of a life expects something that no outcome has.</exception>
    public static void CheckExpectations(RequestRow row)
    {
        if (!IsObserved(row.Sides[0][0]))
            return;
        foreach (var pattern in row.Right.Concat(row.Wrong))
        {
            if (ReplyJson.Parse(Placeholders.Replace(pattern, _ => "1")) is JsonObject expected)
                LifeSyntax.CheckExpectation(expected, ReplyJson.Error, RequestRow.NoAnswer, RequestRow.Exit);
        }
    }

    public static bool IsRead(Request row) => Read.IsMatch(row.Operation);

    public static string[] ListWords(Request step) => step.Arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    public static (string Service, string Method) SplitMethod(Request call)
    {
        var dot = call.Operation.LastIndexOf('.');
        return (call.Operation[..dot], call.Operation[(dot + 1)..]);
    }

    /// <summary>Validates an admin request and moves its <c>:node:group</c> suffix into <c>Request.Port</c>.</summary>
    /// <param name="sample">Its arguments without placeholders.</param>
    /// <exception cref="FormatException">The request is malformed.</exception>
    public static Request Parse(RequestTable table, Request row, string sample)
    {
        row = row.Operation.Split(':') switch
        {
            [_] => row,
            [var name, ['n', >= '1' and <= '5' and var node]] => row with { Operation = name, Port = (node - '0', 1) },
            [var name, ['n', >= '1' and <= '5' and var node], [>= '1' and <= '5' and var group]] =>
                row with { Operation = name, Port = (node - '0', group - '0') },
            _ => throw new FormatException("the port is unknown: name a node and a group, as in RaftAdmin.Status:n2:1"),
        };
        var problem = (row.Operation, ListWords(row)) switch
        {
            _ when IsCall(row) => ReplyJson.Parse(sample) is JsonObject ? null : "a JSON object",
            (Start, [[>= '1' and <= '5'], [>= '1' and <= '5']]) or (Lead or Kill or Join, []) => null,
            (Start, _) when BeginsLife(row) => null,
            (Start, _) => "the numbers of nodes and of groups, each from 1 to 5, or lone, pair, groups or voters",
            (Step, _) =>
                LifeSteps.Find(row.Arguments.Split(" @")[0]) is not null && row.Port == (1, 1) ? null : "no node",
            (Lead or Kill or Join, _) => $"only a node, as in {row.Operation}:n2",
            (Restart, [] or [Wiped] or ["without", ..] or [Wiped, "without", ..]) => null,
            (Restart, [With, var flag, ..]) when flag.IndexOf('=', StringComparison.Ordinal) > 0 => null,
            (Restart, _) => "nothing, wiped, without and names of flags, or with FLAG=TEXT",
            (Rollout, var steps) => steps.All(RolloutAction.InOrder.Contains)
                ? null
                : $"some of {string.Join(", ", RolloutAction.InOrder)}",
            (Measure, [var name]) when Measurement.ParseKind(name) is not null => null,
            (Measure, _) => "row-sizes or rotation-calls",
            (Send, var names) => names.All(table.Sections.ContainsKey) ? null : "the names of earlier sections",
            _ => throw new FormatException($"{row.Operation} is not a step: write a call as Service.Method"),
        };
        return problem is null ? row : throw new FormatException($"{row.Operation} cannot be sent: give it {problem}");
    }

    /// <summary>Formats a gRPC call as a <c>grpcurl</c> command, or a cluster step as a shell comment.</summary>
    /// <param name="address">The call's port, as a shell word; null for a variable that the reader must set.</param>
    public static string Format(Request row, string? address = null)
    {
        var (node, group) = row.Port;
        if (!IsCall(row))
        {
            return "# " + (row.Operation, ListWords(row)) switch
            {
                (Start, [var nodes, var groups]) => $"start a cluster that n1 leads (nodes: {nodes}, groups: {groups})",
                (Start or Step, _) when row.Arguments.Split(" @") is [var name, .. var from] =>
                    string.Join(' ', [LifeSteps.Find(name).Meaning, .. from]),
                (Rollout, _) => $"take the rollout steps {row.Arguments}",
                (Measure, _) => $"measure {row.Arguments}",
                (Lead, _) => $"make n{node} the leader of group {group}",
                (Join, _) => $"wipe n{node}, and start it with the flags for joining",
                _ => $"{row.Operation.ToLowerInvariant()} n{node} {row.Arguments}".TrimEnd(),
            };
        }

        var (service, method) = SplitMethod(row);
        var json = ShellWords.Quote(Placeholders.Replace(row.Arguments, name => $"PASTE-{name}-HERE"));
        address ??= $"\"${{N{node}_GROUP{group}:?}}\"";
        return $"grpcurl -plaintext -d {json} {address} {service}/{method}";
    }
}
