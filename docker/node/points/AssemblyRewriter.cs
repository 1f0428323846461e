using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace Elastickv.Node.Rewriter;

/// <summary>
/// Inserts a call to <c>PointGates.Hit</c> at each sequence point of the node's assembly, and embeds a table of those
/// points as a resource.
/// </summary>
internal sealed class AssemblyRewriter(MethodDefinition hit, string checkout)
{
    private const string TableResource = "points.tsv";

    private readonly Dictionary<string, string[]> _sources = new(StringComparer.Ordinal);
    private readonly StringBuilder _table = new();
    private int _count;

    /// <summary>
    /// Instruments the assembly in place, unless it already has points, as after an incremental build.
    /// </summary>
    public static void Rewrite(string path, string checkout)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(Path.GetDirectoryName(path));
        using var module = ModuleDefinition.ReadModule(
            path, new ReaderParameters { AssemblyResolver = resolver, ReadSymbols = true, InMemory = true });
        if (module.Resources.Any(resource => resource.Name == TableResource))
            return;
        var runtime = module.GetType("Elastickv.Node.Points.PointGates");
        var rewriter = new AssemblyRewriter(runtime.Methods.Single(method => method.Name == "Hit"), checkout);
        foreach (var method in module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody))
            rewriter.Rewrite(method);
        module.Resources.Add(new EmbeddedResource(
            TableResource, ManifestResourceAttributes.Private, Encoding.UTF8.GetBytes(rewriter._table.ToString())));
        module.Write(path, new WriterParameters { WriteSymbols = true });
    }

    private void Rewrite(MethodDefinition method)
    {
        var starts = method.DebugInformation.GetSequencePointMapping();
        var statements = starts.Where(start => IsStatement(start.Value))
            .Select(start => (First: start.Key, Source: start.Value, Call: Calls.Describe(method, start.Key, starts)))
            .ToList();
        if (statements.Count == 0)
            return;
        method.Body.SimplifyMacros();
        var code = method.Body.GetILProcessor();
        foreach (var (first, source, call) in statements)
        {
            // The old instruction becomes the first new one, so branches and handlers that refer to it stay right.
            var moved = Instruction.Create(OpCodes.Nop);
            (moved.OpCode, moved.Operand) = (first.OpCode, first.Operand);
            (first.OpCode, first.Operand) = (OpCodes.Ldc_I4, _count++);
            code.InsertAfter(first, moved);
            code.InsertAfter(first, Instruction.Create(OpCodes.Call, hit));
            var range = $"{source.StartLine}.{source.StartColumn},{source.EndLine}.{source.EndColumn}";
            var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(ReadLine(source))), 0, 4);
            _table.Append(
                CultureInfo.InvariantCulture,
                $"{FileOf(source)}\t{Calls.NameInSource(method)}\t{call.Label}\t{call.Tags}\t{range}\t{hash}\n");
        }

        method.Body.OptimizeMacros();
    }

    /// <summary>
    /// Checks whether to instrument a sequence point. Braces, generated code and the points runtime are skipped.
    /// </summary>
    private bool IsStatement(SequencePoint source) =>
        !source.IsHidden
        && (source.EndLine > source.StartLine || source.EndColumn > source.StartColumn + 1)
        && !FileOf(source).Split('/').Any(folder => folder is "obj" or "Points" or "..");

    private string FileOf(SequencePoint source) => Path.GetRelativePath(checkout, source.Document.Url);

    private string ReadLine(SequencePoint source)
    {
        if (!_sources.TryGetValue(source.Document.Url, out var lines))
            _sources[source.Document.Url] = lines = File.ReadAllLines(source.Document.Url);
        return lines[source.StartLine - 1].Trim(' ', '\t');
    }
}
