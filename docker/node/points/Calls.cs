using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Elastickv.Node.Rewriter;

/// <summary>Names methods and statements as the table of points does.</summary>
internal static partial class Calls
{
    /// <summary>These only pass a call on. Their callers tell what it is for.</summary>
    private static readonly string[] Wrappers = ["FileOperations", "PosixFile"];

    [GeneratedRegex(
        @"^(File\.(Move|Delete|Copy|WriteAll\w+)|Directory\.(Move|Delete|CreateDirectory)"
            + @"|RandomAccess\.(Write|FlushToDisk|SetLength)|FileStream\.Flush|I?FileOperations\.[A-Z]\w+"
            + @"|PosixFile\.Sync\w+|WriteAheadLog\.(Append|Sync)|RowBatch\.Commit|RowConnection\.TruncateLog)$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex DiskCall { get; }

    /// <summary>The compiler names lambdas, local functions and state machines after their method.</summary>
    [GeneratedRegex(@"<(?<name>[\w.]+)>", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Generated { get; }

    /// <summary>The label is the statement's disk call, or else its first call.</summary>
    public static (string Label, string Tags) Describe(
        MethodDefinition method, Instruction first, IDictionary<Instruction, SequencePoint> starts)
    {
        var callees = new List<string>();
        for (var next = first; next is not null && (next == first || !starts.ContainsKey(next)); next = next.Next)
        {
            if (next is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference callee }
                && char.IsUpper(callee.Name[0]))
                callees.Add($"{WithoutArity(callee.DeclaringType.Name)}.{callee.Name}");
        }

        return !Wrappers.Contains(method.DeclaringType.Name) && callees.Find(DiskCall.IsMatch) is { } disk
            ? (disk, "disk")
            : (callees.FirstOrDefault("statement"), "");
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
