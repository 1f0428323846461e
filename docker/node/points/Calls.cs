using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Elastickv.Node.Rewriter;

/// <summary>Builds the method names and statement labels of the point table.</summary>
internal static partial class Calls
{
    /// <summary>Types that only forward disk calls. Their callers get the <c>disk</c> tag instead.</summary>
    private static readonly string[] Wrappers = ["FileOperations", "PosixFile"];

    [GeneratedRegex(
        @"^(File\.(Move|Delete|Copy|WriteAll\w+)|Directory\.(Move|Delete|CreateDirectory)"
            + @"|RandomAccess\.(Write|FlushToDisk|SetLength)|FileStream\.Flush|I?FileOperations\.[A-Z]\w+"
            + @"|PosixFile\.Sync\w+|WriteAheadLog\.(Append|Sync)|RowBatch\.Commit|RowConnection\.TruncateLog)$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex DiskCall { get; }

    /// <summary>
    /// Extracts the source method's name from the generated name of a lambda, local function or state machine.
    /// </summary>
    [GeneratedRegex(@"<(?<name>[\w.]+)>", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Generated { get; }

    /// <summary>Labels a statement with its disk call, or else its first call, and tags a <c>throw</c>.</summary>
    public static (string Label, string Tags) Describe(
        MethodDefinition method, Instruction first, IDictionary<Instruction, SequencePoint> starts)
    {
        var (callees, last) = (new List<string>(), first);
        for (var next = first; next is not null && (next == first || !starts.ContainsKey(next)); next = next.Next)
        {
            last = next;
            if (next is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference callee }
                && char.IsUpper(callee.Name[0]))
                callees.Add($"{WithoutArity(callee.DeclaringType.Name)}.{callee.Name}");
        }

        return !Wrappers.Contains(method.DeclaringType.Name) && callees.Find(DiskCall.IsMatch) is { } disk
            ? (disk, "disk")
            : (callees.FirstOrDefault("statement"), last.OpCode.Code is Code.Throw or Code.Rethrow ? "onerror" : "");
    }

    public static string NameInSource(MethodDefinition method)
    {
        var (type, name) = (method.DeclaringType, method.Name);
        for (; type.Name.StartsWith('<') && type.DeclaringType is not null; type = type.DeclaringType)
            name = Generated.IsMatch(type.Name) ? type.Name : name;
        name = Generated.Match(name) is { Success: true } generated ? generated.Groups["name"].Value : name;
        return $"{WithoutArity(type.Name)}.{name.Split('.')[^1]}";
    }

    private static string WithoutArity(string type) => type.Split('`')[0];
}
