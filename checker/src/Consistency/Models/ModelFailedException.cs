namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Wraps an exception from a user-supplied model, with a one-line message that names the model and the operation.
/// </summary>
internal sealed class ModelFailedException(string message, Exception inner) : Exception(message, inner)
{
    /// <summary>Returns the model failure that an exception is or aggregates, or null.</summary>
    public static ModelFailedException? In(Exception e) =>
        e as ModelFailedException ?? (e as AggregateException)?.Flatten().InnerExceptions.OfType<ModelFailedException>().FirstOrDefault();
}
