using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Replay;

namespace Elastickv.Jepsen.Workloads.Reproductions.Shell;

/// <summary>A bash script that takes a reproduction's steps with elastickv's own tools, without the suite.</summary>
/// <remarks>
/// <see cref="ShellRows"/> walks through a request file, and hands its cluster steps to <see cref="ShellSteps"/>. This
/// class collects their lines, and defines the shell functions that they call.
/// </remarks>
internal sealed partial class ShellScript(ClusterShape shape)
{
    private const int Width = 112;

    private static readonly string[] Programs = [.. ToolCommands.All, "redis-cli", "jq", "grpcurl", "aws", "curl"];

    private readonly List<string> _lines = [];
    private readonly HashSet<string> _keys = new(StringComparer.Ordinal);

    public ClusterShape Shape => shape;

    /// <summary>The number of steps for which it has no command.</summary>
    public int ManualSteps { get; private set; }

    /// <summary>Matches what <see cref="Expand"/> has marked.</summary>
    [GeneratedRegex("<<(?<code>p|epoch|dek_?[0-9]+|(fill|noise):[0-9]+)>>", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Marked { get; }

    /// <summary>Marks a variable or a generated value in an argument, which the shell must expand.</summary>
    public static string Expand(string code) => $"<<{code}>>";

    /// <summary>Marks the variable in an address.</summary>
    public static string Mark(string address) => address.Replace("${p}", Expand("p"), StringComparison.Ordinal);

    /// <summary>Quotes the words of a command.</summary>
    public static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(word =>
        Marked.Replace(word, "x") is var rest && ShellWords.Quote(rest) == rest
            ? Marked.Replace(word, Spell)
            : Unmark(ShellWords.Quote(word))));

    /// <summary>Takes the marked code out of a command's single quotes.</summary>
    public static string Unmark(string command) => Marked.Replace(command, mark => $"'\"{Spell(mark)}\"'");

    public void Add(params IEnumerable<string> commands) => _lines.AddRange(commands);

    public void Comment(string text) => Add($"# {text.ReplaceLineEndings(" ")}");

    public void BeginStep(string meaning)
    {
        Add("");
        Comment(meaning);
    }

    public void LeaveToReader(string what)
    {
        ManualSteps++;
        Add($"by_hand {ShellWords.Quote(what)}");
    }

    /// <summary>Returns the variable that holds a wrapped data key. Its first use creates the key.</summary>
    public string UseKey(string number)
    {
        if (_keys.Add(number))
            Add($"dek{number}=$({ToolCommands.WrapKey(ShellNodes.Kek)})");
        return Expand($"dek{number}");
    }

    public void RunAdmin(int node, int group, IEnumerable<string> command) =>
        Add(Wrap(ToolCommands.At(Mark(ShellNodes.Address(node, group)), command).Select(word => Join([word])), ""));

    public List<string> ToLines()
    {
        return
        [
            "#!/bin/bash",
            "PATH=$PWD:$PATH p=${PORTS:-240} # Each port begins with these digits.",
            $"type {string.Join(' ', ListPrograms().Where(name => name != "grpcurl"))} >/dev/null || exit",
            "cd \"$(mktemp -d)\" && echo \"The logs and files are in $PWD.\" || exit",
            "trap 'kill -9 \"${pid[@]}\" 2>/dev/null' EXIT",
            .. shape.IsEncrypted ? [$"(umask 077 && head -c 32 /dev/urandom >{ShellNodes.Kek})"] : (string[])[],
            .. shape.SnapshotCount is { } count ? [$"export {Variables.SnapshotCount}={count}"] : (string[])[],
            .. shape.ServesAws
                ? ["export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test AWS_DEFAULT_REGION=us-east-1 AWS_PAGER="]
                : (string[])[],
            "",
            .. ListBody(),
        ];
    }

    /// <summary>Lists the programs that it runs, other than those of every system.</summary>
    public List<string> ListPrograms() =>
    [
        .. Programs.Intersect(
            ListBody().Where(line => !line.StartsWith('#') && !line.StartsWith("by_hand", StringComparison.Ordinal))
                .SelectMany(line => line.Split(' ', '(')),
            StringComparer.Ordinal),
    ];

    private static string Spell(Match mark) => mark.Groups["code"].Value is var code && code.Contains(':')
        ? $"$({code.Replace(':', ' ')})"
        : $"${{{code}}}";

    /// <summary>Breaks a command between its words.</summary>
    private static List<string> Wrap(IEnumerable<string> words, string indent)
    {
        List<string> lines = [indent + words.First()];
        foreach (var word in words.Skip(1))
        {
            if (lines[^1].Length + word.Length < Width)
                lines[^1] += $" {word}";
            else
                lines = [.. lines[..^1], $"{lines[^1]} \\", $"{indent}  {word}"];
        }

        return lines;
    }

    /// <summary>Lists the functions that the steps call, and then the steps.</summary>
    private IEnumerable<string> ListBody() => ListFunctions()
        .Where(one => _lines.Exists(line => line.StartsWith(one.Name, StringComparison.Ordinal)
            || line.Contains($"$({one.Name} ", StringComparison.Ordinal)))
        .SelectMany(one => one.Lines).Concat(_lines);

    private IEnumerable<(string Name, string[] Lines)> ListFunctions()
    {
        var flags = ShellNodes.ListFlags(shape.Nodes, shape.Groups, shape.IsEncrypted, shape.ServesAws);
        string[] start = [ToolCommands.Node, .. flags, .. shape.Arguments.Select(ShellWords.Quote), "\"${@:2}\""];
        var (own, other) = (ShellNodes.Address("${1}", "${2}"), ShellNodes.Address("${n}", "${2}"));
        var redis = ShellNodes.Port("${1}", ShellNodes.Redis);
        yield return ("start",
        [
            "start() { # NODE FLAG...",
            $"  mkdir -p n$1/{Path.GetDirectoryName(ShellNodes.Sidecar)}",
            .. Wrap([.. start, ">>n$1/log 2>&1 &"], "  "),
            "  pid[$1]=$! && disown",
            "}",
            "runs() { kill -0 \"${pid[$1]}\" 2>/dev/null; }",
            "await() { for _ in {1..300}; do \"$@\" &>/dev/null && return; sleep 0.3; done; echo \"Timed out: $*\"; }",
            $"settled() {{ ! runs $1 || timeout 2 redis-cli -e -p {redis} GET s; }}",
        ]);
        yield return ("stop", ["stop() { kill -9 \"${pid[$1]}\" 2>/dev/null; while runs $1; do sleep 0.1; done; }"]);
        yield return ("await lead",
        [
            "lead() { # NODE GROUP",
            $"  {ToolCommands.AskState(own)} | grep -q {ToolCommands.LeaderState} && return",
            $"  for n in \"${{!pid[@]}}\"; do {ToolCommands.Transfer(other, "n$1", own)}; done",
            "  false",
            "}",
        ]);
        yield return ("report",
        [
            "report() {",
            "  sleep 3",
            "  for n in \"${!pid[@]}\"; do",
            "    if runs $n; then echo \"n$n runs.\"; else echo \"n$n is down:\"; tail -n 3 n$n/log; fi",
            "  done",
            "}",
        ]);
        yield return ("fill", ["fill() { head -c $1 /dev/zero | tr '\\0' a; }"]);
        yield return ("noise", ["noise() { base64 </dev/urandom | tr -dc a-zA-Z0-9 | head -c $1; }"]);
        yield return ("by_hand",
            ["by_hand() { echo \"No plain command does this: $1. Do it, and press Enter.\"; read -r || exit; }"]);
    }
}
