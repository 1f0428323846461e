using Mono.Cecil;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>
/// Rewrites an assembly mutated by dotnet-stryker to call <see cref="MutantSwitch"/> instead of Stryker's own switch.
/// </summary>
internal static class Rewiring
{
    /// <param name="mutated">The file that Stryker compiled.</param>
    /// <param name="neighbours">A folder with the assemblies that it refers to.</param>
    /// <param name="rewired">The file to write.</param>
    /// <exception cref="InvalidDataException">The assembly contains no mutant.</exception>
    public static void Write(string mutated, string neighbours, string rewired)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(neighbours);
        using var module = ModuleDefinition.ReadModule(mutated, new ReaderParameters { AssemblyResolver = resolver });
        var ours = module.ImportReference(typeof(MutantSwitch).GetMethod(nameof(MutantSwitch.IsActive)));
        var questions = module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody).SelectMany(method => method.Body.Instructions)
            .Where(instruction => instruction.Operand is MethodReference { Name: "IsActive", DeclaringType.Name: "MutantControl" }).ToList();
        if (questions.Count == 0)
            throw new InvalidDataException($"{mutated} holds no mutant: delete its folder so that they are generated again.");
        questions.ForEach(question => question.Operand = ours);

        // Stryker marks the assembly as debuggable, which disables JIT optimization.
        module.Assembly.CustomAttributes.Remove(module.Assembly.CustomAttributes.FirstOrDefault(attribute => attribute.AttributeType.Name == "DebuggableAttribute"));
        module.Write(rewired);
    }
}
