using Mono.Cecil;

namespace Elastickv.Jepsen.Mutants.Workers;

/// <summary>Makes an assembly that dotnet-stryker has mutated ask <see cref="MutantSwitch"/> in place of Stryker's own switch.</summary>
internal static class Rewiring
{
    /// <param name="mutated">The file that Stryker compiled.</param>
    /// <param name="neighbours">A folder with the assemblies that it refers to.</param>
    /// <param name="rewired">The file to write.</param>
    /// <exception cref="InvalidDataException">It holds no mutant.</exception>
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

        // Stryker marks it for a debugger, so that the runtime would optimize none of it.
        module.Assembly.CustomAttributes.Remove(module.Assembly.CustomAttributes.FirstOrDefault(attribute => attribute.AttributeType.Name == "DebuggableAttribute"));
        module.Write(rewired);
    }
}
