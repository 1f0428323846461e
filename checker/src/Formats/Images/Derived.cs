using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Images;

/// <summary>
/// Memoizes values derived from a file or history for that object's lifetime, so that all checkers and all views of it
/// share them.
/// </summary>
internal static class Derived
{
    private static readonly ConditionalWeakTable<object, ConcurrentDictionary<Key, Lazy<object>>> Facts = [];

    /// <param name="source">The object that owns the cached value, compared by reference.</param>
    /// <param name="inputs">Any other inputs, compared by value.</param>
    /// <param name="derive">Its result is shared between threads. Its exception is thrown to every caller.</param>
    public static T From<T>(object source, object? inputs, Func<T> derive)
        where T : class =>
        (T)Facts.GetOrCreateValue(source)
            .GetOrAdd(new(typeof(T), inputs, Inventory.Current), static (_, create) => new Lazy<object>(create), derive)
            .Value;

    /// <summary>Memoizes a value that depends only on the given files.</summary>
    public static T FromFiles<T>(IReadOnlyList<DiskFile> files, Func<T> derive)
        where T : class =>
        files.Count == 0 ? derive() : From(files[0], new FileList(files), derive);

    private sealed record Key(Type Type, object? Inputs, Inventory Inventory);

    private sealed record FileList(IReadOnlyList<DiskFile> Files)
    {
        public bool Equals(FileList? other) => other is not null && Files.SequenceEqual(other.Files);

        public override int GetHashCode() => Files.Count;
    }
}
