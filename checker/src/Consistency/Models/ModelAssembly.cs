using System.Reflection;
using System.Runtime.Loader;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Loads custom models from a user's assembly: public classes with a parameterless constructor that implement
/// <see cref="IModel{TState}"/> (checked for linearizability) or <see cref="IHistoryModel"/>.
/// </summary>
internal static class ModelAssembly
{
    private static readonly MethodInfo Wrapper = typeof(ModelAssembly).GetMethod(nameof(Wrap), BindingFlags.Static | BindingFlags.NonPublic)!;

    /// <exception cref="MalformedInputException">The file cannot be loaded or contains no model.</exception>
    public static IReadOnlyList<IHistoryModel> Load(string path)
    {
        if (!File.Exists(path))
            throw new MalformedInputException(path, 0, "does not exist");
        try
        {
            var models = Open(Path.GetFullPath(path)).GetExportedTypes().Where(IsModel).Select(Create).ToArray();
            return models.Length > 0
                ? models
                : throw new MalformedInputException(path, 0,
                    "contains no model: it needs a public class that implements IModel<TState> and has a "
                        + "parameterless constructor");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or BadImageFormatException or TypeLoadException or ReflectionTypeLoadException or InvalidOperationException)
        {
            throw new MalformedInputException(path, 0, $"is not a model assembly for this suite: {e.Message}", e);
        }
        catch (TargetInvocationException e)
        {
            throw new MalformedInputException(path, 0,
                $"contains a model whose constructor failed: {e.InnerException?.Message}", e);
        }
    }

    /// <summary>Loads the assembly in its own context, resolving its private dependencies from its folder.</summary>
    private static Assembly Open(string path)
    {
        var dependencies = new AssemblyDependencyResolver(path);
        var context = new AssemblyLoadContext(path);
        context.Resolving += (_, name) => dependencies.ResolveAssemblyToPath(name) is { } found ? context.LoadFromAssemblyPath(found) : null;
        return context.LoadFromAssemblyPath(path);
    }

    private static bool IsModel(Type type) =>
        type is { IsClass: true, IsAbstract: false, ContainsGenericParameters: false } && type.GetConstructor([]) is not null
        && (typeof(IHistoryModel).IsAssignableFrom(type) || StateOf(type) is not null);

    private static Type? StateOf(Type type) =>
        type.GetInterfaces().FirstOrDefault(one => one.IsGenericType && one.GetGenericTypeDefinition() == typeof(IModel<>))?.GetGenericArguments()[0];

    private static IHistoryModel Create(Type type)
    {
        var model = Activator.CreateInstance(type)!;
        return model as IHistoryModel ?? (IHistoryModel)Wrapper.MakeGenericMethod(StateOf(type)!).Invoke(null, [model])!;
    }

    private static LinearizableHistoryModel Wrap<TState>(IModel<TState> model)
        where TState : notnull, IEquatable<TState> =>
        new(model.Name, "a model of your own", _ => LinearizableModel.Of(new ForeignModel<TState>(model)));
}
