using System.Collections.Immutable;
using System.Reflection;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects;

/// <summary>One replaceable part: a property of <see cref="NodeSeams"/>, or of a record inside it.</summary>
internal sealed class Seam
{
    private const string CloneMethod = "<Clone>$";

    private readonly ImmutableArray<PropertyInfo> _path;

    private Seam(ImmutableArray<PropertyInfo> path) => _path = path;

    public static ImmutableArray<Seam> All { get; } = [.. Find(typeof(NodeSeams), [])];

    /// <summary>The name of the top-level <see cref="NodeSeams"/> property that contains this seam.</summary>
    public string Group => _path[0].Name;

    public string Name => string.Join('.', _path.Select(property => property.Name));

    /// <summary>Whether this hook takes and returns the same interface, so that several defects can wrap it.</summary>
    public bool IsDecorator => _path[^1].PropertyType is { GenericTypeArguments: [var given, var returned] } type
        && type.GetGenericTypeDefinition() == typeof(Func<,>)
        && given == returned
        && given.IsInterface;

    /// <summary>Returns the seams that differ from a correct node's.</summary>
    public static IEnumerable<Seam> ChangedIn(NodeSeams seams) =>
        All.Where(seam => !Equals(seam.Get(NodeSeams.Correct), seam.Get(seams)));

    /// <summary>Checks whether the name is that of this seam's property or of an enclosing one.</summary>
    public bool IsNamed(string name) => _path.Any(property => property.Name == name);

    public object? Get(NodeSeams seams) =>
        _path.Aggregate((object?)seams, (owner, property) => property.GetValue(owner));

    public NodeSeams With(NodeSeams seams, object? part) => (NodeSeams)With(seams, 0, part);

    /// <summary>Composes two decorators: <paramref name="inner"/>, then <paramref name="outer"/>.</summary>
    public object Stack(object inner, object outer) => typeof(Seam)
        .GetMethod(nameof(Compose))!
        .MakeGenericMethod(_path[^1].PropertyType.GenericTypeArguments[0])
        .Invoke(null, [inner, outer])!;

    public static Func<T, T> Compose<T>(Func<T, T> inner, Func<T, T> outer) => part => outer(inner(part));

    private static IEnumerable<Seam> Find(Type record, ImmutableArray<PropertyInfo> path) => record
        .GetProperties(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
        .Where(property => property.CanWrite)
        .SelectMany(property => property.PropertyType.GetMethod(CloneMethod) is null
            ? [new Seam(path.Add(property))]
            : Find(property.PropertyType, path.Add(property)));

    private object With(object owner, int depth, object? part)
    {
        var copy = owner.GetType().GetMethod(CloneMethod)!.Invoke(owner, null)!;
        var property = _path[depth];
        property.SetValue(copy, depth == _path.Length - 1 ? part : With(property.GetValue(owner)!, depth + 1, part));
        return copy;
    }
}
